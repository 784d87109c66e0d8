export const files = {
  reasons: {
    probationLate: 'Probation recorded, with one evaluation so far',
    probationExtended: 'Probation recorded, with an extension',
    probation: 'Probation recorded',
    probationEvaluated: 'Both probation evaluations recorded',
    absent: 'Absent from work without a leave request',
    sick: 'On sick leave, with a medical certificate',
    retirement: 'Retirement date copied from the old register',
  },
  savedList: 'Aged 55 and over',
  trialFile: {
    firstName: 'Trial',
    surname: 'Entry',
    whyVoided: 'Created during user training',
  },
  degrees: ['BA (Political Science)', 'BBA', 'LLB', 'BAcc', 'BA'],
  schools: [
    'Ramkhamhaeng University',
    'Khon Kaen University',
    'Sukhothai Thammathirat Open University',
    'Ubon Ratchathani University',
  ],
  courses: [
    'Records management rules',
    'Public procurement',
    'Civil service discipline and ethics',
    'Personal data protection',
  ],
  positions: {
    vacantNumber: (number: number) => `V ${number}`,
    whyMoved: 'Under the relocation order',
    whyFrozen: 'Recruitment suspended by resolution of the workforce allocation committee',
  },
  leave: {
    sick: 'A cold and fever',
    mother: 'Taking my mother to the doctor',
    landOffice: 'An appointment at the land office',
  },
  liaison: {
    otherSurname: 'Sisombat',
    exportFile: 'Staff data from the department’s system.csv',
    survey: {
      number: 'Example W 21',
      title: 'Survey of the provincial workforce',
      answer: 'The survey form was submitted online',
    },
    training: {
      number: 'Example W 2',
      title: 'Nominations for training',
    },
  },
  correction: {
    major: 'Public management',
    request: 'The subject on my degree certificate is missing',
  },
  certificates: {
    mortgage: 'To support a mortgage application',
    visa: 'To support a visa application',
  },
}
