export const ethics = {
  activities: {
    antiCorruptionDay: 'International Anti-Corruption Day in Mukdahan',
    training: 'Training in ethical standards for newly appointed civil servants',
    awards: 'Awards for civil servants who set an ethical example',
    target: 'Staff of the provincial agencies',
  },
  questions: {
    officialCar: 'May I collect my child in an official car on the way back to the office?',
    speaker: 'May I accept an invitation to speak for a company that has a contract with the office?',
  },
  advice: {
    forAll: 'Official cars are for official business only, even when a private errand is on the same route.',
    answer: (rule: string) => `You should not. ${rule}`,
  },
  responsible: 'Human Resources Group, Mukdahan Provincial Office',
  remarks: 'Few staff from remote districts could attend the training. More should be offered online.',
  breach: {
    what: 'Spoke rudely to a visitor',
    orderedBy: 'Mukdahan Treasurer',
  },
}
