import type {MatrixRowContent} from '#modules/audit/fieldwork/matrix/tables.ts'

/** The English wording that replaces the Thai starter entries of the risk and control library, by entry ID. */
const startingRows: Record<string, Partial<MatrixRowContent>> = {
  'procurement-1': {
    subject: 'Procurement',
    objective: 'Procurement uses the correct method and is open to fair competition',
    risk: 'Purchases are split into smaller amounts to change the procurement method or the approver',
    control:
      'Requirements are combined in a procurement plan, and each requisition is checked against the plan and earlier purchases before approval',
    controlOwner: 'Chief procurement officer',
    test: 'Sort the purchases by supplier, type and date, and examine the reasons for repeat purchases made close together',
  },
  'procurement-2': {
    subject: 'Procurement',
    objective: 'Procurement uses the correct method and is open to fair competition',
    risk: 'Specifications or terms of reference favour one bidder',
    control:
      'People with no conflict of interest draft the terms of reference, and the head of the agency approves the draft before publication',
    controlOwner: 'Head of the agency',
    test: 'Review the appointment order, the draft terms of reference, the comments received and the number of qualified bidders',
  },
  'procurement-3': {
    subject: 'Procurement',
    objective: 'Goods and services are good value for money',
    risk: 'The reference price is inflated or has no source',
    control: 'The source and calculation of the reference price are recorded and approved before procurement',
    controlOwner: 'Officers appointed to set the reference price',
    test: 'Recalculate the reference price from the sources cited, and compare it with what other agencies paid in the same period',
  },
  'procurement-4': {
    subject: 'Procurement',
    objective: 'Goods and services are received in full and as agreed',
    risk: 'Goods are accepted and paid for although they are incomplete or not as agreed',
    control:
      'Someone other than the buyer checks the goods against the contract or order and signs the acceptance certificate before payment',
    controlOwner: 'Acceptance committee',
    test: 'Sample paid items, match the order, delivery note and acceptance certificate, and inspect the goods',
  },
  'construction-1': {
    subject: 'Contract management and construction',
    objective: 'The works match the drawings and the contract',
    risk: 'The quantity or quality of the works falls short of the drawings and specifications',
    control:
      'The works are supervised on site, recorded in a diary and reported to the acceptance committee with the results of material tests',
    controlOwner: 'Site supervisor',
    test: 'Review the supervisor’s diary and reports, and measure the works on site against the drawings',
  },
  'construction-2': {
    subject: 'Contract management and construction',
    objective: 'Penalties for late delivery are collected in full',
    risk: 'Penalties are not claimed, or are calculated at less than the contract requires',
    control:
      'Every contract deadline is kept in a register, penalties are claimed in writing and the calculation is reviewed before payment',
    controlOwner: 'Procurement officer',
    test: 'Recalculate the days of delay and the penalty, and compare the result with the amount deducted in the payment documents',
  },
  'construction-4': {
    subject: 'Contract management and construction',
    objective: 'The contractor is held liable for defects',
    risk: 'The performance security is returned without an inspection for defects',
    control:
      'The end of each defects liability period is kept in the register of securities, and the works are inspected before a security is returned',
    controlOwner: 'Procurement officer',
    test: 'Compare the register with the securities held, and examine the inspection reports for those returned',
  },
  'payments-1': {
    subject: 'Payments',
    objective: 'Payments are correct and fully supported',
    risk: 'Payments are made without full evidence or proper approval',
    control: 'Each claim is checked against a checklist before it is submitted for approval',
    controlOwner: 'Head of finance',
    test: 'Sample claims and examine the vouchers, the approver’s signature and the delegation order',
  },
  'payments-4': {
    subject: 'Payments',
    objective: 'Spending keeps pace with the spending plan',
    risk: 'Late payments cause the budget to lapse or leave debts unpaid',
    control: 'Spending is compared with the plan, and the reasons for delays are reported to the head of the agency',
    controlOwner: 'Head of finance',
    test: 'Review the spending reports, and calculate the time from acceptance to the payment request',
  },
  'cash-2': {
    subject: 'Receipts, cash custody and remittances',
    objective: 'The cash balance exists and is kept safe',
    risk: 'Cash is missing or is used for private purposes',
    control:
      'Cash is counted against the daily balance report and kept in a safe whose keys are held by different people',
    controlOwner: 'Cash custody committee',
    test: 'Make a surprise cash count, and check a sample of daily balance reports for the committee’s signatures',
  },
  'cash-3': {
    subject: 'Receipts, cash custody and remittances',
    objective: 'Money is remitted to the Treasury in full and on time',
    risk: 'Remittances are late or short',
    control: 'Receipts are compared with the evidence of remittance, and outstanding items are followed up',
    controlOwner: 'Head of finance',
    test: 'Sample receipts and compare their dates and amounts with the evidence of remittance',
  },
  'loans-3': {
    subject: 'Staff cash advances',
    objective: 'Advances are settled in full and on time',
    risk: 'Overdue advances are not pursued',
    control: 'An aged debtors report goes to the head of the agency, and a written demand is sent on the due date',
    controlOwner: 'Head of finance',
    test: 'Calculate the due date of every advance, compare it with the date of settlement, and examine the demands for overdue advances',
  },
  'relief-1': {
    subject: 'Emergency advances for disaster relief',
    objective: 'Relief reaches the victims who are entitled to it',
    risk: 'Relief is paid to people who are not entitled, or duplicates another agency’s payment',
    control: 'Names are checked against the damage survey and other agencies’ lists before they go to the committee',
    controlOwner: 'Secretariat of the relief committee',
    test: 'Search for duplicate names and addresses, compare them with the damage survey, and interview a sample of recipients',
  },
  'relief-3': {
    subject: 'Emergency advances for disaster relief',
    objective: 'Advances are reimbursed in full',
    risk: 'Vouchers for reimbursement are late or incomplete',
    control: 'The due dates of vouchers are kept in the register of advances, and late agencies are pressed',
    controlOwner: 'Head of finance',
    test: 'Compare the dates of the advances with those of the vouchers, and reconcile the register with the bank account',
  },
  'assets-1': {
    subject: 'Control of supplies and equipment',
    objective: 'Equipment exists and is fully recorded',
    risk: 'Equipment is lost or does not match the register',
    control:
      'People other than the procurement officers count the items against the register and report to the head of the agency',
    controlOwner: 'Officers appointed for the annual inventory check',
    test: 'Trace samples from the register to the equipment and from the equipment to the register, and review the annual inventory check report',
  },
  'assets-3': {
    subject: 'Control of supplies and equipment',
    objective: 'Assets are put to good use',
    risk: 'Broken or idle equipment is not repaired, transferred or disposed of',
    control:
      'Broken or surplus items are submitted to the head of the agency for a decision and tracked until they leave the register',
    controlOwner: 'Chief procurement officer',
    test: 'Follow up the items reported broken last year, and observe the use of high-value equipment',
  },
  'vehicles-1': {
    subject: 'Official vehicles and fuel',
    objective: 'Vehicles are used for official business only',
    risk: 'Official vehicles are used privately',
    control: 'Each journey is authorised in advance and logged with the odometer readings on departure and return',
    controlOwner: 'Vehicle controller',
    test: 'Compare the authorisations with the logbook, and check the continuity of the odometer readings and use on non-working days',
  },
  'vehicles-3': {
    subject: 'Official vehicles and fuel',
    objective: 'Repairs are necessary and economical',
    risk: 'The same repair is repeated, or repair costs are excessive',
    control: 'The vehicle and its repair history are checked before a repair is submitted for approval',
    controlOwner: 'Procurement officer',
    test: 'Total the repair costs by vehicle, look for repeated repairs, and compare the costs with age and mileage',
  },
  'medicine-1': {
    subject: 'Medicines and medical supplies',
    objective: 'Medicines are bought at reasonable prices',
    risk: 'Medicines are bought above the official or reference price',
    control:
      'Unit prices are compared with the current official or reference price before an order is submitted for approval',
    controlOwner: 'Purchasing pharmacist',
    test: 'Compare the prices in the purchase orders with the official or reference price on the order date',
  },
  'medicine-2': {
    subject: 'Medicines and medical supplies',
    objective: 'The medicines in stock exist and are fit for use',
    risk: 'Medicines expire, deteriorate or go missing from the store',
    control:
      'Medicines that expire first are issued first, stock is counted against the records, and items close to expiry are reported',
    controlOwner: 'Medicine storekeeper',
    test: 'Count a sample of medicines against the stock records, check the expiry dates and review the temperature log',
  },
}

export const matrix = {
  rewordStartingRow: (id: string): Partial<MatrixRowContent> => startingRows[id] ?? {},
  omitReferenceToFinding: (result: string) => result.replace(/[.;,] [^.;,]*\bfindings?\b[^.;,]*\.?$/, ''),
  untested: 'No contract reached the end of its defects liability period during the period audited',
}
