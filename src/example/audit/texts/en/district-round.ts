const treasuryRegulation =
  'Ministry of Finance Regulation on the Withdrawal, Receipt, Payment, Safekeeping and Remittance of Treasury Funds B.E. 2562 (2019)'
const suppliesRegulation =
  'Ministry of Finance Regulation on Government Procurement and Supplies Management B.E. 2560 (2017)'

export const districtRound = {
  area: {
    name: 'District cash and supplies',
    reason: 'Fees are taken in cash every working day, and few officers handle money and supplies',
  },
  objective:
    'Give assurance that money is received, kept and remitted, and supplies are controlled, as the regulations require',
  plan: {
    scope:
      'Receipt, safekeeping and remittance of money, and control of supplies, from the start of the fiscal year to the visit',
    criteria: `${treasuryRegulation}, and ${suppliesRegulation}`,
    risks: 'Cash shortages, incomplete remittances, misuse of receipts, and loss of supplies',
  },
  meetings: {
    place: 'Meeting room of the Provincial Hall, and by video link',
    attendees:
      'The district chief or a deputy, the finance clerk and the supplies officer of each district\nThe provincial audit team',
    closingMinutes:
      'Summarised the overall results. Each district heard its own findings on the last day of its visit, and will receive them by letter',
  },
  procedures: {
    cash: {
      subject: 'Cash on hand',
      purpose: 'Establish that the cash exists and is kept safely',
      what: 'Count the cash in the safe before the custody committee, and compare it with the daily balance report',
      sample: 'One count at each district',
      source: 'Cash count sheets, daily balance reports, and the orders that appoint the custody committees',
      conclusion: 'The cash agrees with the reports, and the appointed members hold the keys',
    },
    remittance: {
      subject: 'Remittance to the Treasury',
      purpose: 'Establish that all money received was remitted',
      what: 'Add up each day’s receipt copies, and compare the total with the deposit slip and the revenue register',
      sample: '30 working days at each district',
      source: 'Receipt copies, deposit slips and the revenue register',
      conclusion: 'Some districts do not check the total well enough before they remit it',
    },
    receipts: {
      subject: 'Control of receipt books',
      purpose: 'Establish that every receipt book is accounted for',
      what: 'Count the unused receipt books against the register, and review the cancelled receipts',
      sample: 'All books',
      source: 'The register of receipt books, and the books',
      conclusion: 'All books are accounted for, but not every district cancels receipts correctly',
    },
    stores: {
      subject: 'Stores on hand',
      purpose: 'Establish that the stores agree with the ledger',
      what: 'Count the stores, and compare them with the stores ledger and the requisitions',
      sample: '20 items at each district',
      source: 'Count sheets, the stores ledger and requisitions',
      conclusion: 'Some districts do not control the issue of stores tightly enough',
    },
    equipment: {
      subject: 'Equipment',
      purpose: 'Establish that the equipment exists and is registered',
      what: 'Inspect the equipment and its numbers, and compare them with the asset register',
      sample: '15 items at each district',
      source: 'The asset register, and the report of the annual inventory check',
      conclusion: 'The sampled equipment exists, works and agrees with the register',
    },
  },
  findings: {
    remittance: {
      title: 'Fees not remitted to the Treasury in full',
      criteria: `${treasuryRegulation}, on remittances to the Treasury`,
      conditionFound: 'The fees remitted were less than the total of the receipt copies',
      cause:
        'One officer takes, totals and remits the money, and nobody checks the total against the receipt copies at the end of the day',
      effect: 'State revenue is incomplete, and public money could be put to private use',
      recommendation:
        'Remit the shortfall, and have an officer who takes no money check the total against the receipt copies every working day',
      owner: 'District finance clerk',
    },
    receipts: {
      title: 'Originals of cancelled receipts not kept in the book',
      criteria: `${treasuryRegulation}, on receipts`,
      conditionFound: 'Cancelled receipts have only their copy in the book, without the original',
      cause: 'The officer was new to the work and did not know how to cancel a receipt',
      effect: 'An original could be used to take money that is never remitted',
      recommendation:
        'Recover the originals and attach them to their copies, and brief every cashier on cancelling receipts',
      owner: 'District finance clerk',
    },
    stores: {
      title: 'Stores short of the ledger balance',
      criteria: `${suppliesRegulation}, on keeping, recording and issuing supplies`,
      conditionFound: 'The stores counted were less than the ledger balance, and no requisition covers the shortage',
      cause: 'Stores are issued before a requisition is received, and several people hold keys to the storeroom',
      effect: 'Nothing shows that the missing stores were used for official work',
      recommendation:
        'Establish the facts and recover the value of the shortage, issue stores only against an approved requisition, and name who holds the key',
      owner: 'Supplies officer',
    },
  },
  details: {
    nikhomRemittance:
      'On 6 of the 30 days sampled, civil registration and identity card fees were remitted short, by 12,450 baht in all',
    dongLuangRemittance:
      'One receipt book of the mobile service unit, totalling 8,320 baht, was left out of the remittance',
    wanYaiRemittance:
      'On 2 of the 30 days sampled, the receipts were added up wrongly, and 3,180 baht too little was remitted',
    khamchaiReceipts: '7 receipts in 2 of the 24 books used',
    dongLuangStores: '36 reams of copy paper, worth 4,860 baht, are missing',
    khamchaiStores:
      '6 toner cartridges worth 14,400 baht and 32 reams of copy paper worth 4,320 baht are missing, 18,720 baht in all',
  },
  heads: {
    nikhom: 'Mr Prasan Maitrikhet',
    dongLuang: 'Mrs Suphawadi Phungamdi',
    khamchai: 'Mr Wirat Thanmueangngam',
    wanYai: 'Mr Thanakon Rimkhongsuk',
  },
  actions: {
    remittance: 'We will remit the shortfall, and an assistant district chief will check the total every working day',
    receipts: 'We will attach the originals in the books, and brief the cashiers',
    stores:
      'We will establish the facts, recover the value of the shortage, and leave the key with the supplies officer alone',
  },
  dispute: {
    reasons:
      'The paper is missing. The 6 toner cartridges were issued urgently to the district’s storm relief centre, so no requisition was written',
    action: 'We will recover the value of the paper, and send the auditors evidence of who received the toner',
    reply:
      'The response has no evidence of who received the toner, so the finding and its amount stand. The amount will be reviewed if the inquiry confirms official use',
    progress: 'The officer responsible has paid for the paper. The inquiry into the toner continues',
    seen: 'The receipt for the paper is correct. The report of the inquiry into the toner has not arrived',
  },
  conclusion:
    'Cash and equipment are kept as the regulations require. Some districts must improve their remittances, the cancelling of receipts and the issue of stores',
  summary:
    'Five district offices were audited, and one had no finding. Three remitted fees short, by 23,950 baht in all. Two had stores missing, worth 23,580 baht, and one cancelled receipts incorrectly. Most faults arose because nobody checks the daily work',
  progress: {
    remittance: 'The shortfall has been remitted in full, and an order names the officer who checks the total',
    receipts: 'All originals are attached in the books, and the cashiers have been briefed',
    stores: 'The officer responsible has paid in full, and an order names who holds the key',
  },
  letterFileName: 'District’s letter.pdf',
}
