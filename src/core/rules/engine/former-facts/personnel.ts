/**
 * The probation rule's conditions as earlier releases defined them. Those releases only counted an official's
 * evaluations. The current rule checks the date and result of each probation stage instead.
 */
export const legacyPersonnelRuleConditions = {
  'civil-service/probation-evaluated': [
    {
      subject: 'official',
      replacedBy: ['probationStage', 'probationStepOn', 'probationRecordedOn'],
      conditions: {
        onDay: 'onProbationSince',
        applies: {
          all: [
            {fact: 'personnelType', operator: 'equal', value: 'ข้าราชการ'},
            {fact: 'onProbationSince', operator: 'known', value: true},
          ],
        },
        requires: {
          all: [
            {fact: 'probationEvaluations', operator: 'greaterThanInclusive', value: {parameter: 'evaluations'}},
            {
              any: [
                {fact: 'probationExtended', operator: 'equal', value: false},
                {fact: 'probationEvaluations', operator: 'greaterThan', value: {parameter: 'evaluations'}},
              ],
            },
            {
              any: [
                {fact: 'probationExtendedAgain', operator: 'equal', value: false},
                {
                  fact: 'probationEvaluations',
                  operator: 'greaterThan',
                  value: {fact: 'oneMore', params: {than: 'evaluations'}},
                },
              ],
            },
            {
              fact: 'asOf',
              operator: 'onOrBefore',
              value: {fact: 'later', params: {than: 'onProbationSince', months: 'monthsInAll'}},
            },
          ],
        },
        dueOn: [
          {
            when: {all: [{fact: 'probationEvaluations', operator: 'lessThan', value: {parameter: 'evaluations'}}]},
            than: 'onProbationSince',
            months: 'months',
          },
          {
            when: {
              all: [
                {fact: 'probationExtended', operator: 'equal', value: true},
                {fact: 'probationEvaluations', operator: 'equal', value: {parameter: 'evaluations'}},
              ],
            },
            than: 'onProbationSince',
            months: 'monthsExtended',
          },
          {than: 'onProbationSince', months: 'monthsInAll'},
        ],
      },
    },
  ],
}
