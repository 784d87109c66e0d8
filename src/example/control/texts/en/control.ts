export const control = {
  components: {
    environment:
      'Management is committed to integrity, and the structure and the orders assigning duties are up to date',
    riskAssessment: 'Risks to the core functions, including the risk of fraud, are identified and analysed',
    activities: 'Finance and procurement duties are segregated, and operating manuals are in place',
    information: 'Regulations are circulated through the records system and at monthly meetings',
    monitoring: 'Results are monitored every quarter, and deficiencies are reported to management',
    conclusion:
      'Internal control covers all five components and is adequate, subject to the improvements listed in the internal control assessment report',
  },
  treasury: {
    process: 'Budget disbursement, to be accurate and timely',
    risk: 'Cash advances are settled late',
    control: 'Register of outstanding cash advances',
    evaluation: 'Applied consistently, but no reminder is sent before the due date',
    remaining: 'Some borrowers still settle late',
    improvement: 'Remind borrowers 7 days before the due date',
    owner: 'Head of General Administration',
  },
  office: {
    process: 'Management of projects in the provincial development plan, to be completed within the year',
    risk: 'Funds are committed later than planned',
    control: 'Monthly progress meetings',
    evaluation: 'Delays have been partly reduced',
    remaining: 'Construction projects are still waiting for permission to use their sites',
    improvement: 'Check that the site is ready before a project enters the plan',
    owner: 'Strategy Group',
  },
  risks: {
    specifications: {
      process: 'Procurement',
      risk: 'Specifications are written to favour one supplier',
      measure: 'Publish draft terms of reference and rotate committee members',
    },
    licensing: {
      process: 'Licensing',
      risk: 'Benefits are solicited to speed up a decision',
      measure: 'Handle applications in order of receipt and notify applicants of their status',
    },
    dataLoss: {
      process: 'Provincial information system',
      risk: 'Data is lost when the server fails',
      measure: 'Back up daily and test recovery every quarter',
    },
  },
  riskOwner: 'Provincial Office',
  measuresCompleted: 'All measures have been carried out',
  reviewObservations: 'Overdue cash advances should be reported to management every month',
}
