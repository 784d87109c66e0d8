// The conditions that earlier Mukda releases used for the audit plan rules. They are still applied to old-format input,
// which lacks `doneOn` (the date on which the duty was done).
const known = (fact: string, value = true) => ({fact, operator: 'known', value})
const within = (fact: string, params: object) => ({fact, operator: 'onOrBefore', value: {fact: 'later', params}})

const format = {subject: 'annual-audit-plan', replacedBy: ['doneOn']}
const notApproved = known('approvedOn', false)
const assessmentExpiry = {than: 'riskAssessedOn', months: 'months'}
const reportDeadline = {than: 'fiscalYearEndsOn', days: 'days'}

export const legacyAuditPlanRuleConditions = {
  'comptroller-general/annual-plan-carried-out': [
    {
      ...format,
      conditions: {
        applies: {all: [known('approvedOn')]},
        requires: {all: [{fact: 'itemsNotDone', operator: 'equal', value: 0}]},
        dueOn: {fact: 'fiscalYearEndsOn'},
      },
    },
  ],
  'comptroller-general/annual-plan-from-risk-assessment': [
    {
      ...format,
      conditions: {
        onDay: 'approvedOn',
        requires: {
          any: [
            {
              all: [
                {fact: 'riskAssessedOn', operator: 'onOrBefore', value: {fact: 'approvedOn'}},
                within('approvedOn', assessmentExpiry),
              ],
            },
            {all: [notApproved, known('riskAssessedOn'), within('asOf', assessmentExpiry)]},
          ],
        },
        dueOn: [{when: {all: [notApproved]}, fact: 'dayBefore', params: {day: 'fiscalYearStartsOn'}}],
        nextOn: [{when: {all: [notApproved]}, ...assessmentExpiry}],
      },
    },
  ],
  'comptroller-general/annual-report-made': [
    {
      ...format,
      conditions: {
        requires: {
          all: [
            known('yearReportedOn'),
            within('yearReportedOn', reportDeadline),
            {any: [known('yearReportedOn'), within('asOf', {than: 'fiscalYearEndsOn', months: 'months'})]},
          ],
        },
        dueOn: reportDeadline,
      },
    },
  ],
}
