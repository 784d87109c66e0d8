const deadline = {than: 'objectionReceivedOn', days: 'days'}

/** Earlier releases asked only whether the member was out, and not when or why the member left. */
export const formerIntegrityFacts = {
  'civil-service/objection-decided': [
    {
      subject: 'disciplinary-case',
      replacedBy: ['objectedMemberLeftOn'],
      conditions: {
        onDay: 'objectionReceivedOn',
        applies: {all: [{fact: 'objectionReceivedOn', operator: 'known', value: true}]},
        requires: {
          any: [
            {fact: 'objectionDecidedOn', operator: 'onOrBefore', value: {fact: 'later', params: deadline}},
            {fact: 'objectedMemberOut', operator: 'equal', value: true},
          ],
        },
        dueOn: deadline,
      },
    },
  ],
}
