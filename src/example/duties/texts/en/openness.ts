export const openness = {
  owners: {
    humanResources: 'Human Resources Group',
    strategy: 'Development Strategy and Information Group',
  },
  measures: {
    pledge: {
      title: 'Public pledge on International Anti-Corruption Day',
      goal: 'All agencies take part',
      result: 'All agencies took part',
    },
    training: {
      title: 'Training on conflicts of interest',
      goal: 'Train 80 procurement and finance officers',
      result: '84 officers completed the training',
    },
    borrowing: {
      title: 'Revise the guidelines on borrowing government property',
      goal: 'Circulate the guidelines and the request form',
      result: 'Circulated to all groups',
    },
    spending: {
      title: 'Explain the spending plan to staff',
      goal: 'Report on spending at every monthly meeting',
      result: '6 briefings held',
    },
  },
  analysis: 'The lowest scores were for the use of government property and for awareness of the spending plan.',
  scores: {
    feesRemark: 'No fees are stated',
    feesExplanation: 'Page 4 states that there is no fee',
    resultsRemark: 'Does not show how the results were used',
  },
  executives: {
    title: 'Information about executives',
    requirement: 'Name, position and contact details',
    fileName: 'Executives.png',
  },
}
