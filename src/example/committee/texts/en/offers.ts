export const offers = {
  overdueNote: 'The auditee has been reminded, but the action is still not complete.',
  questions: {
    changes: 'How does this framework differ from that of the last round?',
    changesAnswer: 'Service to the public carries more weight. The rest is unchanged.',
    transfers: 'Which agency’s framework applies to a civil servant who transfers during the round?',
  },
  succession: {
    title: 'Succession planning for officials who are about to retire',
    background: 'In several agencies, heads of groups will retire at the same time.',
    proposal: 'To survey the positions that will fall vacant within three years',
    rejection: 'Already covered by the development plan that will be submitted next quarter',
  },
  visitRemark: 'Residents report that the diversion is not lit at night.',
}
