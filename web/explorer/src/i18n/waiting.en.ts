// Words of the waiting list's view; they come with its script.
export const waiting = {
  'waiting.lead':
    'One list for the drivers of all companies: emergencies first, flexible trips last, and else '
    + 'who asked first. Time that becomes free goes to the first trip that then has all its stops.',
  'waiting.list': 'Who waits now',
  'waiting.none': 'Nobody waits.',
  'waiting.proven': 'these trips and their order',
  'waiting.provenFirst': 'the first {n} of these trips and their order',
  'waiting.place': 'Place {place}',
  'waiting.trip': 'Trip {trip}',
  'waiting.at': 'Wants {place}',
  'waiting.times': 'Waits since {since}, at most until {until}.',
  'waiting.snoozed': 'Takes nothing until {time}, and keeps its place.',
  'waiting.others': 'Other choices that would do: {n}.',
  'waiting.EMERGENCY': 'emergency',
  'waiting.FLEXIBLE': 'flexible',
  'waiting.fairness': 'Are all companies served alike?',
  'waiting.sample':
    'What became of the newest {n} trips that waited, by the company of their driver. This node '
    + 'says so; your browser has not checked it.',
  'waiting.noSample': 'None of the newest trips had to wait.',
  'waiting.company': 'Company',
  'waiting.waited': 'Waited',
  'waiting.served': 'Served',
  'waiting.still': 'Still waiting',
  'waiting.left': 'Left or ran out',
  'waiting.share': 'Served, of those that wait no more',
  'waiting.numbers': 'Waiting by day, for the whole network',
};
