export const oversight = {
  budgetSource: 'Provincial development budget',
  road: {
    name: 'Improvement of the Mekong riverside road, Bang Sai Yai Subdistrict',
    agency: 'Mukdahan Rural Roads Office',
    reason: 'The largest budget in the provincial plan',
    observations:
      'The road surface is 45% complete, two weeks behind schedule. There is no sign yet that shows the budget and the construction period.',
    others: 'The supervising engineer',
    advice: 'Put up a sign that shows the budget and the construction period, and bring the work back on schedule.',
    answer: 'The sign has been put up, and the contractor has brought in another set of machinery.',
  },
  water: {
    name: 'Water supply for farming, Khamcha-i District',
    agency: 'Mukdahan Irrigation Project',
    reason: 'Members of the public have reported delays',
  },
}
