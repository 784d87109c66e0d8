// The conditions that the compliance rules for leave had in earlier releases of Mukda, keyed by rule ID.

export const legacyLeaveRuleConditions = {
  // Earlier releases checked each period of leave to accompany a spouse separately.
  'prime-minister/long-leave': [
    {
      subject: 'leave',
      replacedBy: ['countedFrom'],
      conditions: {
        onDay: 'fromDay',
        applies: {all: [{fact: 'kind', operator: 'oneOf', value: ['child-care', 'spouse', 'rehabilitation']}]},
        requires: {
          any: [
            {
              all: [
                {fact: 'kind', operator: 'equal', value: 'child-care'},
                {fact: 'days', operator: 'lessThanInclusive', value: {parameter: 'childCareDays'}},
              ],
            },
            {
              all: [
                {fact: 'kind', operator: 'equal', value: 'spouse'},
                {
                  fact: 'toDay',
                  operator: 'before',
                  value: {fact: 'later', params: {than: 'fromDay', years: 'spouseYears'}},
                },
              ],
            },
            {
              all: [
                {fact: 'kind', operator: 'equal', value: 'rehabilitation'},
                {
                  fact: 'toDay',
                  operator: 'before',
                  value: {fact: 'later', params: {than: 'fromDay', months: 'rehabilitationMonths'}},
                },
              ],
            },
          ],
        },
      },
    },
  ],
  // Earlier releases could not tell an unstated reason for a break in service from one that gives no exemption.
  'prime-minister/vacation-after-six-months': [
    {
      subject: 'leave',
      replacedBy: ['returnedFromDuty'],
      conditions: {
        onDay: 'fromDay',
        applies: {all: [{fact: 'kind', operator: 'equal', value: 'vacation'}]},
        requires: {
          any: [
            {
              fact: 'fromDay',
              operator: 'onOrAfter',
              value: {fact: 'later', params: {than: 'servingSince', months: 'months'}},
            },
            {fact: 'returnedFrom', operator: 'oneOf', value: ['military', 'assignment']},
            {
              all: [
                {fact: 'returnedFrom', operator: 'equal', value: 'politics'},
                {
                  fact: 'servingSince',
                  operator: 'onOrBefore',
                  value: {fact: 'later', params: {than: 'leftOn', months: 'months'}},
                },
              ],
            },
          ],
        },
      },
    },
  ],
}
