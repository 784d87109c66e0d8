export const handling = {
  mediation: {
    venue: 'Mediation room, Provincial Damrongtham Centre',
    present: 'The consumer, a representative of the business and the centre’s legal officer',
    terms: 'The business will refund the consumer in full within 15 days.\nThe consumer will make no further claim.',
    opinion: 'The business should refund the money.',
    evidenceWanted: 'Receipt\nPhotographs of the damage',
    decision: 'The business agreed to refund half of the price.',
  },
  firms: {
    shop: 'Khong Charoen Trading',
    partnership: 'Example Trading Limited Partnership',
    company: 'Rim Khong Example Co., Ltd.',
  },
  purchases: {
    mower: {
      goods: 'Lawnmower',
      damage: 'Paid, but the goods were not delivered',
    },
    tractor: {
      goods: 'Second-hand walking tractor',
      damage: 'The gearbox failed after five days, and the shop will not repair it',
    },
    room: {
      firm: 'Khong Charoen Apartments',
      goods: 'Room rental',
      damage: 'The deposit was not returned on moving out',
    },
  },
  dispute: {
    damage: 'Paid, but did not receive what was agreed, and the shop has not put it right',
    wish: 'A refund',
    evidence: 'Proof of the bank transfer',
  },
  agency: {
    progress: 'We have inspected the site with the village head and are coordinating with the agencies concerned.',
    outsideRemit: 'We have found that the case is within the remit of the local authority.',
    answer:
      'We have established the facts and solved the problem. Those concerned have been informed and are satisfied.',
  },
  triage: {
    accepted: 'The centre will coordinate a solution.',
    advised: 'Explained the steps and the documents required, and gave the officer’s telephone number',
    referred: 'This is a civil dispute between private parties.',
    referredTo: 'Public Prosecutor’s Office for Rights Protection and Legal Aid',
    accused: 'The officer who received the application, name unknown',
  },
  closing: {
    solved: 'Officers have visited the site and solved the problem.',
    notSolved: 'The other party refuses to negotiate, and the centre has no power to issue an order.',
    elsewhere: 'Provincial Justice Office',
  },
  progressNotice: () => 'The centre has your case and is working on it.',
}
