// The conditions that earlier Mukda releases used for the rules on the Damrongtham complaint centre and on data
// breaches. Unlike the current conditions, they did not check the date of each required action.

const compare = <Value>(fact: string, operator: string, value: Value) => ({fact, operator, value})
const known = (fact: string, value = true) => compare(fact, 'known', value)
const daysAfter = (than: string | object) => ({fact: 'later', params: {than, days: 'days'}})

const reminderDay = {
  fact: 'reminderDay',
  params: {than: 'lastNewsOn', given: 'remindersSince', first: 'firstDays', second: 'secondDays', third: 'thirdDays'},
}
const isAfterManual = (fact: string) => compare(fact, 'after', {fact: 'dueByManualOn'})

const isWithinHours = {
  ...compare('hoursBetween', 'lessThanInclusive', {parameter: 'noticeHours'}),
  params: {from: 'knownAt', to: 'notifiedAt'},
}
const isWithinDays = {
  ...compare('dayOf', 'onOrBefore', daysAfter({fact: 'dayOf', params: {at: 'knownAt'}})),
  params: {at: 'notifiedAt'},
}

export const legacyComplaintCentreRuleConditions = {
  'consumer-protection/consumer-told-four-things': [
    {
      subject: 'consumer-dispute',
      replacedBy: ['noticesToldOn'],
      conditions: {
        onDay: 'receivedOn',
        requires: {
          all: [compare('noticesMissing', 'includesNone', ['limitation', 'own-lawsuit', 'bankruptcy', 'follow-up'])],
        },
      },
    },
  ],
  'data-protection/breach-in-72-hours': [
    {
      subject: 'data-breach',
      replacedBy: ['noticeCompletedOn'],
      conditions: {
        applies: {all: [known('knownAt'), compare('riskToPersons', 'equal', true)]},
        requires: {
          all: [
            known('notifiedAt'),
            {any: [isWithinHours, {all: [compare('lateReasonGiven', 'equal', true), isWithinDays]}]},
            compare('partsMissing', 'includesNone', ['nature', 'contact', 'effects', 'measures']),
            {any: [compare('highRisk', 'equal', false), known('subjectsToldOn')]},
          ],
        },
        dueOn: {fact: 'dayAfterHours', params: {than: 'knownAt', hours: 'noticeHours'}},
      },
    },
  ],
  'interior/silent-agency-reminded': [
    {
      subject: 'service-link',
      replacedBy: ['doneOn'],
      conditions: {
        onDay: 'lastNewsOn',
        applies: {all: [known('lastNewsOn'), compare('remindersSince', 'lessThan', {parameter: 'reminders'})]},
        requires: {all: [compare('asOf', 'before', reminderDay)]},
        dueOn: reminderDay,
      },
    },
  ],
  'public-sector-development/permission-delay-explained': [
    {
      subject: 'permission-request',
      replacedBy: ['countsFrom', 'doneOn'],
      conditions: {
        onDay: 'completeOn',
        applies: {
          all: [
            known('completeOn'),
            {any: [isAfterManual('decidedOn'), {all: [known('decidedOn', false), isAfterManual('asOf')]}]},
          ],
        },
        requires: {
          all: [
            compare('longestSilenceDays', 'lessThanInclusive', {parameter: 'days'}),
            {
              any: ['dueByManualOn', 'lastExplainedOn'].map((day) =>
                compare('decidedOn', 'onOrBefore', daysAfter(day)),
              ),
            },
          ],
        },
        dueOn: [
          {when: {all: [known('lastExplainedOn')]}, than: 'lastExplainedOn', days: 'days'},
          {than: 'dueByManualOn', days: 'days'},
        ],
        tooLateWhen: {all: [compare('longestSilenceDays', 'greaterThan', {parameter: 'days'})]},
      },
    },
  ],
}
