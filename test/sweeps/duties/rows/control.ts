import {
  plannedRiskInput,
  riskResultInput,
  setUpRiskPlanForPaperSigning,
} from '../../../support/modules/control/paper-year.ts'
import type {RuleTestCases} from '../row.ts'

const letter = 'มห 0017/9'

export const rows: RuleTestCases = {
  deadlines: [
    {
      rule: 'comptroller-general/internal-control-report-in-90-days',
      secondDueOn: '2027-12-29',
      async arrange(t) {
        const office = await setUpRiskPlanForPaperSigning(t)
        await office.signedReport()
        return {...office, dueOn: '2026-12-29', perform: (sentOn, form) => form.send({letter, sentOn})}
      },
    },
    {
      rule: 'comptroller-general/risk-plan-yearly',
      step: 'approval',
      secondDueOn: '2027-12-30',
      async arrange(t) {
        const office = await setUpRiskPlanForPaperSigning(t)
        return {
          ...office,
          dueOn: '2026-12-30',
          async perform(doneOn, form) {
            await form.send(plannedRiskInput)
            await office.sign(office.plan, doneOn)
            await office.recordResult()
            await office.sign(`${office.plan}/results`, doneOn)
          },
        }
      },
    },
    {
      rule: 'comptroller-general/risk-plan-yearly',
      step: 'report',
      async arrange(t) {
        const office = await setUpRiskPlanForPaperSigning(t)
        await office.send(`${office.plan}/risks/new`, plannedRiskInput)
        await office.sign(office.plan, '2026-11-20')
        return {
          ...office,
          dueOn: '2027-09-30',
          async perform(doneOn, form) {
            await form.send(riskResultInput)
            await office.sign(`${office.plan}/results`, doneOn)
          },
        }
      },
    },
  ],
  breaches: [
    {
      rule: 'comptroller-general/internal-control-forms-complete',
      async arrange(t) {
        const office = await setUpRiskPlanForPaperSigning(t)
        await office.send(`${await office.signedReport()}/sending`, {
          letter,
          sentOn: '2026-11-25',
          formsSent: ['1', '4', '5'],
        })
        return {...office, resolve: (form) => form.send({formsSent: ['1', '4', '5', '6']})}
      },
    },
  ],
  enforced: [],
}
