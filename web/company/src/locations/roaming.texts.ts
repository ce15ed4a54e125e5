import { texts } from '../../../shared/texts';

export const t = texts({
  title: ['For roaming partners', 'Para parceiros de roaming'],
  postcode: ['Postcode', 'CEP'],
  'postcode.none': ['None. Some partners require one.', 'Não informado. Alguns parceiros o exigem.'],
  owner: ['Site owner', 'Proprietário do local'],
  'owner.none': ['Your company', 'Sua empresa'],
  officialId: ['Official EVSE ID', 'ID oficial do EVSE'],
  'officialId.hint': [
    'Use the eMI3 format. If you leave it empty, partners get {id}.',
    'Use o formato eMI3. Se ficar em branco, os parceiros recebem {id}.',
  ],
  'set.location': ['Set postcode and owner', 'Definir CEP e proprietário'],
  'set.evse': ['Set official ID', 'Definir ID oficial'],
  save: ['Save', 'Salvar'],
});
