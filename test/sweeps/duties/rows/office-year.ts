import type {ExecutionContext} from 'ava'
import {pmqaRuleSubject} from '#modules/duties/pmqa/rule-subject.ts'
import {setUpYearlyDutiesOffice} from '../../../support/modules/duties/duties.ts'
import {setUpPmqaYear} from '../../../support/modules/duties/pmqa.ts'
import {sendWithScan} from '../../../support/modules/performance/paper-rounds.ts'
import {sampleFileBytes} from '../../../support/services/files.ts'
import {createFormSubmitterForLink} from '../linked-form.ts'
import type {BreachRuleTestCase, RuleTestCases} from '../row.ts'

const url = 'https://www.example.org/about'
const picture = {field: 'files', name: 'page.png', bytes: sampleFileBytes.png}
const reason = 'ปรับปรุงคำตอบ'

async function approvedAssessment(t: ExecutionContext) {
  const office = await setUpPmqaYear(t)
  const answered = await office.answer('1.1', [0])
  await office.step('review')
  await office.decide('approve')
  return {...office, answered, owner: office.hr}
}

/**
 * Builds a breach test row that submits a PMQA assessment with only one answer, which is both incomplete and below the
 * target.
 */
const submittedUnfinished = (rule: string): BreachRuleTestCase => ({
  rule,
  async arrange(t) {
    const office = await approvedAssessment(t)
    await office.step('submission', {submittedOn: '2027-01-15'})
    return {...office, resolve: (form) => form.send({reason})}
  },
})

export const rows: RuleTestCases = {
  deadlines: [
    {
      rule: 'anti-corruption/disclosure-items-published',
      secondDueOn: '2028-04-30',
      async arrange(t) {
        const {deps, hr: owner, list, year} = await setUpYearlyDutiesOffice(t)
        list('openness', 2570, [{code: 'A', title: 'โครงสร้าง', due: '04-30'}])
        await year('openness')
        return {
          deps,
          owner,
          dueOn: '2027-04-30',
          perform: (publishedOn, form) => form.send({url, publishedOn}, picture),
        }
      },
    },
    {
      rule: 'anti-corruption/gift-policy-yearly',
      secondDueOn: '2028-09-30',
      async arrange(t) {
        const {deps, as, list, year} = await setUpYearlyDutiesOffice(t)
        const owner = await as('hr-head')
        await year('ethics')
        list('openness', 2570, [{code: 'A', title: 'รายงานการรับของขวัญ', due: '04-30', page: 'gift-report'}])
        const policy = {fiscalYear: '2570', words: 'ไม่รับของขวัญ', doneOn: '2026-10-05', signer: 'นายสมชาย ใจดี'}
        t.is((await sendWithScan(owner, '/integrity/gift-policies/from-paper', policy)).status, 303)
        const {address} = await (await year('openness')).item('A')
        return {
          deps,
          owner,
          dueOn: '2027-09-30',
          async perform(publishedOn, form) {
            await form.send()
            // Publishing on Mukda's own site always uses today's date. To test an earlier date, record a link to a
            // publication on another site.
            if (publishedOn < deps.clock.today())
              await createFormSubmitterForLink(t, owner, `${address}/disclosure/link`).send({url, publishedOn}, picture)
          },
        }
      },
    },
    {
      rule: 'civil-service/ethics-report-in-october',
      secondDueOn: '2028-10-31',
      async arrange(t) {
        const {deps, hr: owner, year} = await setUpYearlyDutiesOffice(t)
        const {id} = await year('ethics')
        await createFormSubmitterForLink(t, owner, `/duties/ethics/years/${id}/responsible`).send({
          responsible: 'กลุ่มงานบริหารทรัพยากรบุคคล',
        })
        return {deps, owner, dueOn: '2027-10-31', perform: (sentOn, form) => form.send({sentOn, letter: 'มห 0017/9'})}
      },
    },
    {
      rule: 'public-sector-development/pmqa-submitted',
      secondDueOn: '2028-10-31',
      arrange: async (t) => ({
        ...(await approvedAssessment(t)),
        dueOn: '2027-10-31',
        perform: (submittedOn, form) => form.send({submittedOn}),
      }),
    },
  ],
  breaches: [
    submittedUnfinished('public-sector-development/pmqa-answers-complete'),
    submittedUnfinished('public-sector-development/pmqa-first-target'),
    {
      rule: 'public-sector-development/pmqa-score-from-gates',
      async arrange(t) {
        const office = await approvedAssessment(t)
        const {address, evidenceId} = office.answered
        await createFormSubmitterForLink(t, office.owner, `${address}/withdrawal/${evidenceId}`).send({reason})
        return {...office, resolve: (form) => form.send({reason})}
      },
    },
  ],
  enforced: [
    {
      rules: ['public-sector-development/pmqa-score-from-gates'],
      async prove(t) {
        const {deps, year, answer} = await setUpPmqaYear(t)
        const overall = async () => (await pmqaRuleSubject.facts(deps, {ids: [year.id]}))[0]?.facts.overall
        const {points} = await answer('1.1', [0])
        const basic = await overall()
        t.true(Number(basic) > 0)
        await answer('1.1', [0, points.length - 1])
        t.is(await overall(), basic, 'a check point beyond an unpassed gate adds nothing')
      },
    },
  ],
}
