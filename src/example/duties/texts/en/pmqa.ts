type Item = {code: string; title: string}

export const pmqa = {
  profile: {
    mission:
      'To administer the province in an integrated way, as a centre of border trade whose people enjoy a good quality of life',
    products: 'The provincial development plan, public services and the resolution of complaints',
    assets: 'The Provincial Hall, the district offices and the province’s information systems',
    laws: 'The law on state administration',
    structure: 'The Governor supervises the provincial agencies and the districts.',
    clients: 'Residents, farmers and businesses, who expect prompt and fair service',
    partners: 'Local authorities, the chamber of commerce and educational institutions',
    competition: 'Results are compared with those of border provinces of a similar size.',
    challenges: 'Adding value to farm produce, and making services digital',
    improving:
      'Results under the performance agreement are reviewed every quarter, and a self-assessment is made every year.',
  },
  answer: {
    evidence: (item: Item) => `Report on item ${item.code}`,
    approach: (item: Item) =>
      `The working group has defined the approach to item ${item.code}, with owners and indicators.`,
    deployment:
      'The approach was explained at the provincial board meeting, and all agencies report their results every quarter.',
    outcome: 'Agencies carried out most of the work as planned.',
  },
  source: 'Fictitious assessment form of the example province',
  gap: {
    opportunity: 'The plan does not yet address the challenges identified.',
    action: 'Review the provincial development plan against local challenges',
  },
  assessorNote: 'Category 1 should show results as figures against targets.',
}
