export const universe = {
  areas: {
    embankment: {
      name: 'Mekong embankment construction project',
      reason: 'The province’s largest budget; the contract has already been extended once',
    },
    medicines: {
      name: 'Procurement of medicines and medical supplies',
      reason: 'Frequent purchases by direct selection, and earlier audit objections',
    },
    disbursement: {
      name: 'Disbursement of provincial and cluster strategy budgets',
      reason: 'The province’s main disbursing unit',
    },
    advances: {
      name: 'Government advance fund for disaster relief',
      reason: 'Payments are urgent, and supporting documents were incomplete last year',
    },
    farming: {
      name: 'Large-scale farming promotion project',
      reason: 'Output fell short of last year’s target',
    },
    womensFund: {
      name: 'Provincial Women’s Development Fund',
      reason: 'Arrears are rising',
    },
    vehicles: {
      name: 'Use and maintenance of official vehicles',
      reason: 'Logbooks are complete, but repair costs are rising',
    },
    waste: {
      name: 'Waste-at-source management project',
      reason: 'Disbursement is on schedule',
    },
    landSystem: {
      name: 'Land information system',
      reason: 'Funded by the Department of Lands, which has its own auditors',
    },
    festival: {
      name: 'Illuminated Boat Festival and Mukdahan Fair',
      reason: 'The same contractor is hired to organise the event every year',
    },
    inventory: {
      name: 'Annual inventory check',
      reason: 'The inventory report was late',
    },
    complaints: {
      name: 'Complaint handling at the Damrongtham Centre',
      reason: 'Some cases are overdue',
    },
  },
  objectives: {
    embankment:
      'To provide assurance that procurement, supervision and acceptance of the works comply with the contract and the procurement regulations',
    medicines:
      'To provide assurance that medicines are purchased in line with the regulations, competitively and at reasonable prices',
    disbursement: 'To provide assurance that payments are accurate, fully supported and timely',
    advances: 'To provide assurance that advances are paid correctly to disaster victims and settled in full',
    vehicles: 'To advise on reducing vehicle costs and controlling the use of official vehicles',
  },
}
