export const gifts = {
  occasion: 'New Year',
  fruit: {
    what: 'Fruit basket',
    giver: 'Mukda Stationery',
  },
  silk: {
    what: 'Mudmee silk',
    giver: 'Rim Khong Civil Works Limited Partnership',
    receiver: 'Mrs Somchai Chaiman',
    relation: 'Mother',
  },
  clock: {
    what: 'Desk clock',
    giver: 'Saphan Mit Transport Co., Ltd.',
    sentUpTo: 'Permanent Secretary, Ministry of Interior',
  },
  hamper: {
    what: 'Drinks hamper',
    voucher: 'Hotel voucher',
    giver: 'Kaeo Mukda Construction Co., Ltd.',
  },
  interest: {
    party: 'Khong Ngam Computers',
    business: 'Computer repairs',
  },
}
