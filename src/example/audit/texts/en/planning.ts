export const planning = {
  riskAssessment: {
    carriedScoreReason: 'The staff responsible and the procedures have not changed',
    summary:
      'The high-risk areas are high-value projects, the purchase of medical supplies and government advance funds',
  },
  charter: {
    reviewNote: 'Still consistent with the Ministry of Finance’s rules',
    text: `1. Purpose. This charter sets out the purpose, authority and responsibilities of the Mukdahan Provincial Internal Audit Unit, so that auditees know them and cooperate.

2. Reporting line. The internal audit unit reports directly to the governor. Internal auditors work independently and objectively, and have no interest in the activities that they audit.

3. Authority. Internal auditors have access to the information, documents, assets and people relevant to an audit. They have no authority to direct or change an auditee’s operations.

4. Responsibilities. The unit prepares a risk-based audit plan and submits it for the governor’s approval by the end of September, reports within two months of completing an audit, follows up its recommendations, and undergoes an external quality assessment at least once every five years.`,
  },
  longTermStrategy: 'Audit the high-value projects and off-budget funds of every auditee within four years',
  plan: {
    leftOutReason: 'The State Audit Office is auditing this area this year',
    slipFileName: 'Approval slip.pdf',
    returnComment: 'Please add the reasons why some high-risk areas will not be audited',
    resubmissionNote: 'The reasons have been added as instructed',
    revisionReason: 'Audits were postponed because of flooding and additional work ordered by the governor',
    itemTitle: (area: string) => area,
  },
  delegationOrder: (year: number) => `Mukdahan Provincial Order No. 2145/${year}`,
}
