import {formatFiscalYear} from '#thai'

export const work = {
  planning: {
    scheduleReason: 'Three days of annual leave fall in this period. The work will still finish as planned',
    adviceAskedBy: 'Mukdahan Chief of Community Development',
    consultingObjective: 'To give the agency a practical way of controlling its debtors',
    programmeApproval: 'The programme covers the objectives and the key risks',
    assuranceObjective: (title: string) =>
      `To give assurance of compliance with the regulations on ${title.replace(/^Audit(?: of|:) /, '')}`,
  },
  meetings: {
    attendees: (head: string, auditor: string) =>
      `${head ? `${head}, head` : 'The head'} of the auditee\n${auditor}, internal auditor`,
    place: () => 'The auditee’s meeting room',
    openingMinutes:
      'The auditors explained the objectives, scope, timetable and contacts. The auditee had no objection',
    closingMinutes:
      'The auditors explained the findings and recommendations. The auditee noted them and will respond in writing',
  },
  requests: {
    orders: 'Copies of the orders that allocate duties and appoint the relevant committees',
    vouchers: 'The supporting documents for the sampled payments',
    deliveryNote: 'The documents are attached as requested',
    fileName: 'Requested documents.txt',
    deliveredBy: 'The auditee’s responsible officer',
  },
  consultingHours: 'Consulting',
  usualReply:
    'The auditors have considered the response. No evidence has been given that changes the facts, so the finding and the recommendation stand',
  remedyFileName: 'Evidence of corrective action.txt',
  papers: {
    title: (subject: string) => `Working paper: ${subject}`,
    summaryFileName: (subject: string) => `${subject} - summary of results.txt`,
    agreesWithRegister: 'The amount agrees with the register',
    evidenceComplete: 'The supporting evidence is complete',
    evidenceMissing: 'No evidence found in the file',
    reviewNote: 'Please state the number of exceptions and refer clearly to the evidence',
    reviewAnswer: 'This is now stated in the results and in the evidence file',
  },
  ledger: {
    vendors: [
      'Rim Khong Pharmacy Co., Ltd.',
      'Phu Pha Medical Supplies Limited Partnership',
      'Don Tan Pharma Co., Ltd.',
      'Ho Kaeo Medical Co., Ltd.',
      'Khamcha-i Dispensary',
    ],
    goods: [
      'Blood pressure medicines',
      'Antibiotics',
      'Saline solution',
      'Examination gloves',
      'Blood glucose test kits',
      'Diabetes medicines',
      'Wound dressings',
    ],
    orderNumber: (serial: number, year: number) => `PO ${serial}/${year}`,
    title: (year: number) => `Purchase orders for medicines, ${formatFiscalYear(year, 'en')}`,
    fileName: 'Purchase orders for medicines.xlsx',
    sheet: 'Register',
    controlSource: 'The annual report on purchases of medicines',
    sundayExplanation:
      'An urgent purchase on a non-working day. The head of the agency’s approval is attached to the order',
  },
}
