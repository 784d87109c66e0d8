export const permits = {
  documents: {
    form: 'Application form',
    identityCard: 'National ID card',
    map: 'Location map',
  },
  steps:
    'Submit the application and have the documents checked at the Provincial Damrongtham Centre\nThe agency inspects the site and considers the application\nReceive the decision and pay the fee',
  trade: {
    title: 'Licence to trade in second-hand goods (example)',
    agency: 'Provincial Administration Office',
  },
  well: {
    title: 'Permit to drill for groundwater (example)',
    agency: 'Provincial Natural Resources and Environment Office',
  },
  contact: 'Mueang Mukdahan District, tel. 042-000-000',
  applicants: {
    granted: 'Mr Khamphong Chaitrong',
    delayed: 'Mrs Somphon Saengkhong',
    waiting: 'Mr Bunloet Nadi',
    incomplete: 'Ms Mali Phupha',
  },
  delayReason: 'Awaiting the result of the site inspection',
}
