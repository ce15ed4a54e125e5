import { texts } from '../../../shared/texts';

export const t = texts({
  intro: [
    'A plan sets the prices that your own drivers pay, at any operator. Only your company and those drivers see it.',
    'Um plano define os preços que os seus motoristas pagam, em qualquer operadora. Só a sua empresa e esses motoristas o veem.',
  ],
  none: ['No plans yet', 'Nenhum plano cadastrado'],
  'none.how': [
    'Without a plan, your drivers pay each operator’s list price.',
    'Sem um plano, seus motoristas pagam o preço de tabela de cada operadora.',
  ],
  add: ['Add plan', 'Adicionar plano'],
  'add.means': [
    'Afterwards, make it the default, or choose it on a driver’s page.',
    'Depois, torne-o o plano padrão ou escolha-o na página de um motorista.',
  ],
  edit: ['Change prices', 'Alterar preços'],
  'edit.means': [
    'Running sessions and existing reservations keep their prices.',
    'As sessões em andamento e as reservas existentes mantêm seus preços.',
  ],
  remove: ['Delete plan', 'Excluir plano'],
  'remove.means': [
    'The drivers and cards of {name} will get the default plan, or else the list price. Running sessions and existing reservations keep their prices.',
    'Os motoristas e cartões de {name} passarão ao plano padrão ou, sem ele, ao preço de tabela. As sessões em andamento e as reservas existentes mantêm seus preços.',
  ],
  name: ['Name, which drivers see', 'Nome, visível para os motoristas'],
  taken: ['You already have a plan with this name.', 'Você já tem um plano com esse nome.'],
  drivers: ['{n|# driver|# drivers}', '{n|# motorista|# motoristas}'],
  cards: ['{n|# card without a driver|# cards without a driver}', '{n|# cartão sem motorista|# cartões sem motorista}'],
  guests: ['guests of {names}', 'clientes sem conta de {names}'],
  partners: ['{n|# roaming partner|# roaming partners}', '{n|# parceiro de roaming|# parceiros de roaming}'],
  plan: ['Plan', 'Plano'],
  list: ['List price', 'Preço de tabela'],
  default: ['Default', 'Padrão'],
  'default.named': ['Default ({name})', 'Padrão ({name})'],
  'default.set': ['Make default', 'Tornar padrão'],
  'default.set.means': [
    'All present and future drivers and cards without a plan of their own will pay the prices of {name}.',
    'Todos os motoristas e cartões sem plano próprio, atuais e futuros, pagarão os preços de {name}.',
  ],
  'default.unset': ['Stop using as default', 'Deixar de usar como padrão'],
  'default.unset.means': [
    'Drivers and cards without a plan of their own will pay the list price.',
    'Os motoristas e cartões sem plano próprio pagarão o preço de tabela.',
  ],
  choose: ['Change plan', 'Trocar plano'],
});
