const deadline = {than: 'objectionReceivedOn', days: 'days'}

/**
 * The former conditions of the rule on objections to an inquiry committee member. They checked only whether the member
 * had left, not when or why.
 */
export const legacyIntegrityRuleConditions = {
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
