import assert from 'node:assert/strict'
import test, {type ExecutionContext} from 'ava'
import * as fc from 'fast-check'
import {modules} from '#app/modules.ts'
import {translator} from '#core'
import {percentRoundedDown} from '#core/rules'
import {evaluateCompiledRule, listRulePeriods, parseSubjectFacts, requireCatalogueRule} from '#core/rules/engine'
import {loadBuiltInRuleCatalogue} from '#modules/compliance/catalogue.ts'
import {
  calculateDeadlineTiming,
  type DocketDeadlineName,
  docketDeadlineKinds,
  isDeadlineOpen,
} from '#modules/integrity/clock/clock.ts'
import {listDocketDeadlines} from '#modules/integrity/clock/clocks.ts'
import type {Dossier} from '#modules/integrity/docket/dossier.ts'
import {calculateInquiryQuorum} from '#modules/integrity/inquiry/meeting.ts'
import {type DisciplineLaw, disciplineParameters, loadDisciplineLaw} from '#modules/integrity/law.ts'
import {calculateSalaryCut} from '#modules/integrity/penalty/penalty.ts'
import {buildDisciplinaryCaseFacts} from '#modules/integrity/rule-subject/case-facts.ts'
import {buildAppealFacts, buildComplaintFacts, buildPenaltyFacts} from '#modules/integrity/rule-subject/facts.ts'
import {buildDefaultHolidayCalendar} from '#thai'
import {testDeps} from '../../../support/app.ts'
import {type CaseScenario, generateCaseScenario} from '../deadline-scenarios.ts'

const catalogue = loadBuiltInRuleCatalogue({modules})
const calendar = buildDefaultHolidayCalendar()

async function shippedLaw(t: ExecutionContext): Promise<DisciplineLaw> {
  const deps = await testDeps(t)
  return loadDisciplineLaw({deps, db: deps.db})
}

const stories = fc.array(fc.noBias(fc.nat(9999)), {minLength: 3, maxLength: 60, size: 'max'}).map(generateCaseScenario)
const runs = {seed: 2570, numRuns: 600}

const dossierOf = ({receivedOn, steps}: CaseScenario) =>
  ({
    docket: {kind: 'complaint', channel: 'letter', anonymous: 0, receivedOn, caseOn: receivedOn, closedOn: null},
    accused: [{id: 'him', personnelType: 'ข้าราชการ', administration: null}],
    steps: steps.map((step, at) => ({...step, place: at + 1, accusedId: null})),
    proposed: [],
  }) as unknown as Dossier

const timed = (story: CaseScenario, law: DisciplineLaw) =>
  listDocketDeadlines(dossierOf(story), law, story.today).map((clock) => ({
    ...clock,
    ...calculateDeadlineTiming(clock, calendar, story.today),
  }))

const byName = <T extends {name: string}>(all: T[]) => all.toSorted((one, other) => one.name.localeCompare(other.name))

test('the deadlines of any generated case match an independent calculation from the law and the calendar', async (t) => {
  const law = await shippedLaw(t)
  const seen = new Set<string>()
  await fc.assert(
    fc.property(stories, (story) => {
      const found = timed(story, law).map(({name, lastDay, metOn}) => ({name, lastDay, metOn}))
      for (const {name} of found) seen.add(name)
      assert.deepEqual(byName(found), byName(story.written))
    }),
    runs,
  )
  t.deepEqual(
    Object.keys(docketDeadlineKinds).filter((name) => !seen.has(name)),
    ['answerCharge', 'inquireAfterLeaving', 'fileGrievance'],
  )
})

const clocksOfRule: Record<string, DocketDeadlineName[]> = {
  'prime-minister/complaint-answered-in-15-days': ['tellComplainant'],
  'civil-service/fact-finding-time': ['findFacts'],
  'civil-service/minor-case-time': ['decideMinor', 'minorInquiry', 'decideOnReport'],
  'civil-service/inquiry-time': ['firstMeeting', 'inquiry', 'reportDelay'],
  'civil-service/objection-decided': ['decideObjection'],
  'civil-service/inquiry-report-sent': ['sendToCommittee'],
  'civil-service/decision-reported-up': ['reportUp'],
  'civil-service/suspension-over-a-year': ['endSuspension'],
  'civil-service/inquiry-after-leaving': ['inquireAfterLeaving'],
  'civil-service/penalty-after-leaving': ['punishAfterLeaving'],
  'civil-service/proceedings-anew': ['finishAnew'],
  'civil-service/appeal-clock': ['appeal', 'ruleOnAppeal', 'carryOut'],
  'anti-corruption/inquiry-notified': ['tellNacc'],
  'anti-corruption/finding-acted-on': ['actOnFinding'],
}

function judged(story: CaseScenario, id: string) {
  const rule = requireCatalogueRule(catalogue, id)
  const dossier = dossierOf(story)
  const asOf = story.today
  const whose = {...dossier, who: {id: 'him'}}
  const input = {
    complaint: () => buildComplaintFacts(dossier),
    'disciplinary-case': () => buildDisciplinaryCaseFacts(dossier, whose, asOf),
    'penalty-order': () => buildPenaltyFacts(dossier, whose),
    appeal: () => buildAppealFacts(whose),
  }[rule.subject.name as 'appeal']()
  const read = parseSubjectFacts(rule.subject, input, asOf)
  assert.ok(read.ok)
  return evaluateCompiledRule(rule, listRulePeriods(rule, []), {asOf, calendar, facts: read.facts})
}

test('a compliance rule is breached if any of its deadlines was missed, and otherwise takes its due date from a pending deadline', async (t) => {
  const law = await shippedLaw(t)
  const seen = new Set<string>()
  await fc.assert(
    fc.property(stories, (story) => {
      const all = timed(story, law)
      for (const [id, names] of Object.entries(clocksOfRule)) {
        // Some deadlines bind the official rather than the office, such as the time to appeal. Compliance rules check
        // those deadlines only after the official has acted.
        const clocks = all.filter(({name, whose, metOn}) => names.includes(name) && (whose !== 'person' || metOn))
        const {outcome, dueOn} = judged(story, id)
        if (outcome === 'undecided' && clocks.some(({holiday}) => holiday === 'unknown')) continue
        const open = clocks.filter(({state}) => isDeadlineOpen(state))
        const isMissed = clocks.some(({state}) => ['overdue', 'late', 'lapsed'].includes(state))
        const expected = isMissed ? 'breached' : open.length > 0 ? 'due' : clocks.length > 0 ? 'met' : 'not-applicable'
        assert.equal(`${id} ${outcome}`, `${id} ${expected}`)
        if (outcome === 'due')
          assert.ok(
            open.some(({lastDay}) => lastDay === dueOn),
            id,
          )
        seen.add(outcome)
      }
    }),
    runs,
  )
  t.deepEqual([...seen].sort(), ['breached', 'due', 'met', 'not-applicable'])
})

test('every legal time limit has a rule, and every deadline has Thai labels', async (t) => {
  const law = await shippedLaw(t)
  for (const name of Object.keys(disciplineParameters)) t.true(law(name as never, '2027-01-01') > 0, name)
  const say = translator('th')
  for (const name of Object.keys(docketDeadlineKinds))
    for (const part of ['name', 'from', 'missed'])
      t.notRegex(say(`deadline.${name}.${part}`, {day: '2027-01-01'}), /[a-z]/i)
})

test('forms and rules calculate the same salary deduction and the same quorums', async (t) => {
  const law = await shippedLaw(t)
  await fc.assert(
    fc.property(fc.integer({min: 1, max: 200_000_00}), fc.constantFrom(2, 4), (salary, percent) => {
      assert.equal(percentRoundedDown(salary / 100, percent, 10) * 100, calculateSalaryCut(salary, percent, 10_00))
    }),
    {seed: 2570},
  )
  const day = '2027-01-01'
  for (let members = 3; members < 12; members++) {
    const share = Math.ceil((members * law('presentPercent', day)) / 100)
    t.is(calculateInquiryQuorum('questioning', members, law('leastMembers', day)), share)
    t.is(calculateInquiryQuorum('charge', members, law('leastMembers', day)), Math.max(share, law('leastPresent', day)))
  }
})
