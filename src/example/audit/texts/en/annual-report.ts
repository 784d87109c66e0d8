export const annualReport = {
  overview: 'All work in the latest version of the audit plan approved by the governor was completed',
  significantRisks:
    'The management of construction contracts, the purchase of medicines and government advance funds are the province’s significant risks',
  fraudRisk:
    'Warning signs of split purchases were found. They have been reported, and preventive measures have been proposed.',
  complaintSystem: 'The provincial Damrongtham Centre receives and follows up complaints. Some cases are overdue.',
  financialControl:
    'Financial control is adequate overall. Debt collection and the remittance of receipts need improvement.',
  lawsuits: 'No lawsuit has a material effect on the province’s financial position',
}
