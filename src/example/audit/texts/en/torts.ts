export const torts = {
  liablePersons: 'The chair and members of the acceptance committee, three people in equal shares',
  committeeOrder: 'Mukdahan Provincial Order No. 2114',
  paymentOrder: 'Mukdahan Provincial Order No. 3307',
  firstReceipt: 'Receipt book 12, No. 31',
  secondReceipt: 'Receipt book 14, No. 8',
  paidInFull: 'Compensation has been paid in full as ordered',
  madeGood:
    'The money was recovered from the contractor or payee. The head of the agency found that no official caused the loss.',
  committeeOrderFileName: 'Order appointing the committee.txt',
  expertParticulars:
    'An expert in reference prices with at least 5 years of experience, to review the prices of the sampled items over 3 working days and submit one written opinion',
}
