// The conditions that the compliance rules for committees and meetings had in earlier releases of Mukda, keyed by rule
// ID.

export const legacyCommitteeRuleConditions = {
  // Older Mukda releases checked this rule once per committee, not once per vacancy. They looked at the oldest vacancy
  // and at the vacancy that took longest to fill.
  'civil-service/vacancy-filled-in-30-days': [
    {
      subject: 'committee',
      replacedBy: ['countsFrom', 'doneOn'],
      conditions: {
        applies: {
          all: [
            {fact: 'kind', operator: 'equal', value: 'ocsc-subcommittee'},
            {
              any: [
                {
                  all: [
                    {fact: 'oldestVacancyOn', operator: 'known', value: true},
                    {fact: 'termDaysLeftAtVacancy', operator: 'greaterThanInclusive', value: {parameter: 'daysLeft'}},
                  ],
                },
                {
                  all: [
                    {fact: 'slowestRefillDays', operator: 'greaterThan', value: {parameter: 'days'}},
                    {
                      fact: 'termDaysLeftAtSlowestRefill',
                      operator: 'greaterThanInclusive',
                      value: {parameter: 'daysLeft'},
                    },
                  ],
                },
              ],
            },
          ],
        },
        requires: {
          all: [
            {fact: 'oldestVacancyOn', operator: 'known', value: false},
            {
              any: [
                {fact: 'slowestRefillDays', operator: 'lessThanInclusive', value: {parameter: 'days'}},
                {fact: 'termDaysLeftAtSlowestRefill', operator: 'lessThan', value: {parameter: 'daysLeft'}},
              ],
            },
          ],
        },
        tooLateWhen: {
          all: [
            {fact: 'slowestRefillDays', operator: 'greaterThan', value: {parameter: 'days'}},
            {fact: 'termDaysLeftAtSlowestRefill', operator: 'greaterThanInclusive', value: {parameter: 'daysLeft'}},
          ],
        },
        dueOn: {than: 'oldestVacancyOn', days: 'days'},
      },
    },
  ],
  // In earlier releases, complete minutes met the rule regardless of when they were completed.
  'prime-minister/minutes-form-11': [
    {
      subject: 'meeting',
      replacedBy: ['minutesCompletedOn'],
      conditions: {
        onDay: 'heldOn',
        applies: {
          all: [
            {fact: 'heldOn', operator: 'known', value: true},
            {fact: 'nextMeetingPlannedOn', operator: 'known', value: true},
          ],
        },
        requires: {
          all: [
            {fact: 'countOf', params: {of: 'minutesPartsMissing'}, operator: 'equal', value: 0},
            {fact: 'absentWithoutReason', operator: 'equal', value: 0},
          ],
        },
        dueOn: {fact: 'nextMeetingPlannedOn'},
      },
    },
  ],
}
