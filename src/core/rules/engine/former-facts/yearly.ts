// The rule conditions that older Mukda releases used for recurring audit duties, such as the five-yearly external
// assessment. Those releases did not yet keep a separate compliance result for each year or cycle.
const known = (fact: string, value = true) => ({fact, operator: 'known', value})
const yearsAfter = (than: string) => ({than, years: 'years'})
const withinYearsOf = (fact: string) => ({
  fact: 'asOf',
  operator: 'onOrBefore',
  value: {fact: 'later', params: yearsAfter(fact)},
})
const assessmentType = (operator: string) => [
  known('externalAssessmentType'),
  {fact: 'externalAssessmentType', operator, value: ['full', 'validated-self-assessment']},
]
const assessed = [known('lastExternalAssessmentOn'), ...assessmentType('oneOf')]
const neverAssessed = {
  any: [
    known('lastExternalAssessmentOn', false),
    known('externalAssessmentType', false),
    {all: assessmentType('noneOf')},
  ],
}

export const legacyYearlyRuleConditions = {
  'comptroller-general/external-assessment-every-five-years': [
    {
      subject: 'quality-programme',
      replacedBy: ['countsFrom', 'doneOn'],
      conditions: {
        requires: {
          any: [
            {all: [...assessed, withinYearsOf('lastExternalAssessmentOn')]},
            {all: [neverAssessed, known('auditUnitEstablishedOn'), withinYearsOf('auditUnitEstablishedOn')]},
          ],
        },
        nextOn: [
          {when: {all: assessed}, ...yearsAfter('lastExternalAssessmentOn')},
          yearsAfter('auditUnitEstablishedOn'),
        ],
      },
    },
  ],
  'internal-auditors/auditor-training-hours': [
    {
      subject: 'auditor',
      replacedBy: ['yearEndsOn', 'doneOn'],
      conditions: {
        requires: {
          all: [{fact: 'trainingHoursThisFiscalYear', operator: 'greaterThanInclusive', value: {parameter: 'hours'}}],
        },
        dueOn: {fact: 'fiscalYearEnd', params: {day: 'asOf'}},
      },
    },
  ],
}
