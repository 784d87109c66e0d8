type Title = {proposed: string; about: string}

export const meetings = {
  place: 'Kaeo Mukda Meeting Room, Mukdahan Provincial Hall',
  apology: 'On official business in Bangkok',
  closing: 'The chair thanked those present and confirmed that the next meeting would be held as scheduled.',
  enclosure: {
    title: 'Draft appraisal framework',
    fileName: 'Draft appraisal framework.pdf',
    heading: 'Draft performance appraisal framework, round 1',
    components: {
      label: '1. Components of the appraisal',
      text: 'Results and conduct at work are appraised with the weights that the province has announced.',
    },
    indicators: {
      label: '2. Setting indicators',
      text: 'The appraiser and the official agree on indicators and targets at the start of the round.',
    },
    afterRound: {
      heading: 'Steps after the end of the round',
      submit: '1. Agencies send their appraisal results to the Provincial Office.',
      screen: '2. The screening committee gives its opinion to the Governor.',
      notify: '3. Appraisers notify each official of the result individually.',
    },
  },
  development: {
    title: 'Guidelines for developing the province’s civil servants, FY 2027 (2570)',
    background: 'The Human Resources Group has surveyed the development needs of 32 agencies.',
    proposal: 'To approve the guidelines for developing the province’s civil servants as proposed',
    task: 'Instruct the province’s agencies to follow the guidelines',
  },
  secondment: {
    title: 'Secondment of civil servants between districts',
    proposal: 'To approve the secondments in the proposed list',
    discussion: 'The member concerned left the room before the item was considered.',
  },
  award: {
    title: 'Selection criteria for the province’s outstanding civil servant award',
    proposal: 'To keep the current criteria for one more year',
    discussion:
      'Some members wished to keep the current criteria so that results remain comparable. Others wished to give more weight to service to the public.',
    dissent: 'The current criteria give too little weight to service to the public.',
    task: 'Check the budget available for the outstanding civil servant award',
  },
  framework: {
    title: 'Performance appraisal framework, round 1',
    background: 'The appraisal round ends on 31 March.',
    proposal: 'To approve the appraisal framework as proposed',
  },
  oversight: {
    title: 'Oversight plan for provincial projects, FY 2027 (2570)',
    proposal: 'To oversee the 5 projects in the proposed list and report to the committee every quarter',
  },
  advice: {
    title: 'Recommendations on the improvement of the access road to a tourist site',
    proposal: 'To recommend a clearly visible sign that shows the budget and the construction period',
  },
  siteVisits: 'Results of the site visits in the first quarter',
  appraisals: {
    title: 'Performance appraisal results of civil servants, round 2',
    proposal: 'To approve the appraisal results as proposed',
  },
  standardTitles: {
    confirmation: ({about}: Title) => `Confirmation of the minutes of meeting ${about}`,
    resolution: ({about}: Title) => `Follow-up of a resolution: ${about}`,
    letter: ({about}: Title) => `Follow-up of a recommendation: ${about}`,
  },
  standardBackgrounds: {
    resolution: ({about}: {proposed: string; about: string}) =>
      `Earlier resolution: ${about}\nThis item reports on the progress of its task.`,
    letter: (_proposed: string) =>
      'The committee sent its recommendations to the agency by letter. This item reports on the reply.',
  },
}
