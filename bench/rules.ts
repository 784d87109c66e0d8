// Measures a full check of 10,000 officials by all their rules against a fixed limit. Only the compiled rules are run,
// without the engine around them or stored results.

import {closuresOf, evaluateMany, loadCatalogue, periodsOf} from '#core/rules/engine'
import {judge} from '#core/rules/engine/judge.ts'
import {inForce} from '#core/rules/engine/periods.ts'
import {official} from '#modules/personnel/official/rule-subject/rule-subject.ts'
import {retirementDay} from '#modules/personnel/retirement/retirement.ts'
import {addDays, shippedCalendar} from '#thai'
import {subjects as judgedSubjects} from '../test/support/subjects.ts'
import {median, report} from './ratio.ts'

const officials = 10_000
const rounds = 7
/** Microseconds for one evaluation: 10,000 officials by 30 rules in 0.5 s. */
const goalEach = (0.5 / (10_000 * 30)) * 1e6

const asOf = '2027-01-15'
const calendar = shippedCalendar()
const catalogue = loadCatalogue(new URL('../rules', import.meta.url).pathname, judgedSubjects)
const rules = [...catalogue.rules.values()].filter((rule) => rule.subject === official)
const subjects = Array.from({length: officials}, (_, place) => ({id: String(place), facts: factsOf(place)}))

/** One official in twenty breaks a rule, as in a well-kept register. */
function factsOf(place: number) {
  const birthDate = addDays('1967-01-01', place % 12_000)
  const amiss = place % 20 === 0
  const onProbation = place % 50 < 2
  return {
    nationalId: amiss && place % 40 === 0 ? '1234567890122' : '1234567890121',
    birthDate,
    retiresOn: amiss && place % 40 !== 0 ? null : retirementDay(birthDate, 60),
    positionType: 'วิชาการ',
    positionLevel: 'ชำนาญการ',
    personnelType: place % 5 === 4 ? 'พนักงานราชการ' : 'ข้าราชการ',
    onProbationSince: onProbation ? addDays(asOf, -(place % 300)) : null,
    probationEvaluations: place % 3,
    probationExtended: false,
    absentSince: place % 200 === 0 ? addDays(asOf, -20) : null,
    absenceExcused: false,
    disciplinaryCaseOpenedOn: null,
  }
}

/** Computes only the outcomes, from facts that are not checked first. */
function closuresAlone(): number {
  const judgings = rules.map((rule) => periodsOf(rule, []))
  let breached = 0
  for (const {facts} of subjects)
    for (const periods of judgings) {
      const [candidate] = inForce(periods, {asOf, calendar, facts})
      if (candidate && judge(candidate, closuresOf(candidate.period.version)).outcome === 'breached') breached += 1
    }
  return breached
}

async function timed(work: () => unknown): Promise<number> {
  const start = performance.now()
  await work()
  return performance.now() - start
}

/** The longest time the event loop was blocked while something ran. */
async function longestWait(work: () => Promise<unknown>): Promise<number> {
  let longest = 0
  let last = performance.now()
  let running = true
  const turn = () => {
    const now = performance.now()
    longest = Math.max(longest, now - last)
    last = now
    if (running) setImmediate(turn)
  }
  setImmediate(turn)
  await work()
  running = false
  return longest
}

const full: number[] = []
const limit: number[] = []
const check = () => evaluateMany(catalogue, 'official', subjects, {asOf, calendar})
await check()
closuresAlone()
for (let round = 0; round < rounds; round += 1) {
  limit.push(await timed(closuresAlone))
  full.push(await timed(check))
}
const wait = await longestWait(check)
const evaluations = officials * rules.length
const {evaluations: results} = await check()
const confirmed = results.filter(({outcome}) => outcome !== 'met' && outcome !== 'not-applicable').length
const each = (median(full) * 1000) / evaluations
report({
  name: 'full check / closures alone',
  ratio: median(full.map((value, round) => value / (limit[round] ?? Number.NaN))),
  limit: 5,
  atLeast: false,
  detail: `${officials} x ${rules.length} in ${median(full).toFixed(0)} ms, ${confirmed} by the engine, ${each.toFixed(2)} us each, goal ${goalEach.toFixed(2)}`,
})
report({
  name: 'longest wait of the event loop in ms',
  ratio: wait,
  limit: 100,
  atLeast: false,
  detail: 'one full check',
})
