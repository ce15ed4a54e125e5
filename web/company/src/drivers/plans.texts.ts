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
    'Afterwards, choose the plan on each driver’s page.',
    'Depois, escolha o plano na página de cada motorista.',
  ],
  edit: ['Change prices', 'Alterar preços'],
  'edit.means': [
    'Running sessions and existing reservations keep their prices.',
    'As sessões em andamento e as reservas existentes mantêm seus preços.',
  ],
  remove: ['Delete plan', 'Excluir plano'],
  'remove.means': [
    'The drivers and cards of {name} will pay the list price. Running sessions and existing reservations keep their prices.',
    'Os motoristas e cartões de {name} passarão a pagar o preço de tabela. As sessões em andamento e as reservas existentes mantêm seus preços.',
  ],
  name: ['Name, which drivers see', 'Nome, visível para os motoristas'],
  taken: ['You already have a plan with this name.', 'Você já tem um plano com esse nome.'],
  drivers: ['{n|# driver|# drivers}', '{n|# motorista|# motoristas}'],
  cards: ['{n|# card without a driver|# cards without a driver}', '{n|# cartão sem motorista|# cartões sem motorista}'],
  guests: ['guests of {names}', 'clientes sem conta de {names}'],
  plan: ['Plan', 'Plano'],
  list: ['List price', 'Preço de tabela'],
  choose: ['Change plan', 'Trocar plano'],
});
