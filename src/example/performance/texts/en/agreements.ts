export const agreements = {
  changeReason: 'Since the disbursement system was upgraded, checking requests takes longer than estimated.',
  receiver: 'Mr Thamrong Rakdaenthai',
  indicators: {
    disbursement: {
      name: 'Capital budget disbursed as a percentage of the quarterly target',
      source: 'New GFMIS Thai',
      numerator: 'Amount disbursed (million baht)',
      denominator: 'Disbursement target (million baht)',
    },
    projects: {
      name: 'Percentage of projects in the provincial action plan that are on schedule',
      source: 'Agencies’ project progress reports',
      ownSource: 'Includes the projects of all agencies in the province',
    },
    complaints: {
      name: 'Average number of days the Damrongtham Centre takes to resolve a complaint',
      source: 'Complaints system of the Provincial Damrongtham Centre',
    },
    fever: {
      name: 'Dengue fever cases per 100,000 people',
      source: 'Disease surveillance reports of the Provincial Public Health Office',
    },
    digital: {
      name: 'Percentage of staff who have completed digital skills training',
      source: 'The province’s training register',
      ownSource: 'Includes the staff of all agencies in the province',
    },
    openData: {
      name: 'All planned open data sets of the province published',
      source: 'Government Data Catalog',
    },
    dust: {
      name: 'Number of days on which PM2.5 exceeds the standard',
      source: 'Air quality monitoring station',
      note: 'The monitor has been out of order since early December and is being repaired.',
    },
    pmqa: {
      name: 'Result of the Government 4.0 assessment (PMQA 4.0)',
      source: 'The province’s self-assessment against the PMQA 4.0 criteria',
    },
    financialReports: {
      name: 'Percentage of agencies that submit their monthly financial report on time',
      source: 'Register of reports received by the Provincial Treasury Office',
    },
    paymentChecks: {
      name: 'Average number of days taken to check a payment request',
    },
    screening: {
      name: 'Percentage of older people who have had a health screening',
      source: 'Health Data Centre',
    },
    orders: {
      name: 'Percentage of appointment and reassignment orders issued within 7 working days',
      source: 'The province’s register of orders',
    },
    caseEntry: {
      name: 'Percentage of cases fully recorded in the system on the day of receipt',
    },
  },
  report: {
    achievements:
      'The action plan is being carried out steadily. Progress is reviewed at the monthly meeting of the heads of provincial agencies.',
    obstacles: 'Some procurement was delayed because drawings and specifications had to be revised.',
    plans: 'Agencies responsible for projects will report every two weeks on items that are not yet under contract.',
  },
}
