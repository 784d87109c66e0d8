// Generates random histories of a disciplinary case. Each history has the steps of a docket and the deadlines that the
// law sets for them. The deadlines are calculated independently of the production code.
import {readFileSync} from 'node:fs'
import type {DocketStepDetails, DocketStepName} from '#modules/integrity/docket/details.ts'

const table = JSON.parse(readFileSync('rules/parameters/holidays.json', 'utf8')) as {years: {days: {day: string}[]}[]}
const holidays = table.years.flatMap(({days}) => days.map(({day}) => day))

function plus(day: string, days: number): string {
  const date = new Date(day)
  for (let counted = 0; counted < days; counted++) date.setUTCDate(date.getUTCDate() + 1)
  return date.toISOString().slice(0, 10)
}

const years = (day: string, count: number) =>
  `${Number(day.slice(0, 4)) + count}${day.slice(4).replace('02-29', '02-28')}`

const isClosed = (day: string) => /^S/.test(new Date(day).toUTCString()) || holidays.includes(day)
const ofPerson = (day: string): string => (isClosed(day) ? ofPerson(plus(day, 1)) : day)

type Written = {name: string; lastDay: string; metOn: string | null}
type Told = {id: string; kind: DocketStepName; onDay: string; details: object}
export type CaseScenario = {receivedOn: string; steps: Told[]; written: Written[]; today: string}

const members = ['chair', 'member', 'secretary'].map((capacity) => ({
  key: capacity,
  capacity,
  qualified: true,
})) as never

/**
 * Generates the steps and expected deadlines of one case. Each integer in `dice` decides one random choice, and the
 * case stops when the integers run out.
 */
export function generateCaseScenario(dice: readonly number[]): CaseScenario {
  const left = [...dice]
  const steps: Told[] = []
  const written = new Map<string, Written>()
  const brokenOff = new Error('broken off')
  const roll = (sides: number) => {
    if (left.length === 0) throw brokenOff
    return (left.pop() as number) % sides
  }
  const receivedOn = plus('2026-01-01', (dice[0] ?? 0) % 365)
  let day = receivedOn

  /**
   * Advances the scenario's date and records a step of the case. To test boundaries, the new date is often the last day
   * of a pending deadline or the day after.
   */
  function take<K extends DocketStepName>(
    kind: K,
    details: DocketStepDetails[K] | ((on: string) => DocketStepDetails[K]),
  ): string {
    const ahead = [...written.values()].filter(({lastDay, metOn}) => metOn === null && lastDay > day)
    const thrown = roll(1000)
    const near = thrown % 3 === 0 ? ahead.at(-1) : undefined
    day = near ? plus(near.lastDay, thrown % 2) : plus(day, thrown % 12)
    const id = `step ${steps.length}`
    steps.push({id, kind, onDay: day, details: typeof details === 'function' ? details(day) : details})
    return id
  }
  const write = (name: string, lastDay: string) => void written.set(name, {name, lastDay, metOn: null})
  function meet(...names: string[]): void {
    for (const one of names.flatMap((name) => written.get(name) ?? [])) one.metOn ??= day
  }
  function extend(name: string, of: 'inquiry' | 'decision'): void {
    const days = 1 + roll(60)
    take('extended', {of, days})
    write(name, plus(written.get(name)?.lastDay ?? '', days))
  }
  function serve(kind: 'order-served' | 'penalty-served'): string {
    const way = (['hand', 'post', 'post-abroad'] as const)[roll(3)] ?? 'hand'
    const knownOn = (on: string) => plus(on, {hand: 0, post: 7, 'post-abroad': 15}[way])
    take(kind, (on) => ({way, knownOn: knownOn(on)}))
    return knownOn(day)
  }
  const appoint = (serious: boolean) =>
    take('inquiry-ordered', {accusedIds: ['him'], serious, members, chairBelowAccused: false})
  const report = (guilt: 'minor' | 'serious') =>
    take('inquiry-reported', {accusedIds: ['him'], opinions: [{accusedId: 'him', guilt, section: null, penalty: null}]})

  let hasLeft = false
  let suspendedUntil: string | null = null
  let longFrom: string | null = null

  function minorCase() {
    write('decideMinor', plus(day, 45))
    if (roll(2) === 0) return void (roll(2) === 0 && extend('decideMinor', 'decision'))
    appoint(false)
    take('chair-informed', {})
    written.delete('decideMinor')
    write('minorInquiry', plus(day, 60))
    if (roll(2) === 0) extend('minorInquiry', 'inquiry')
    report('minor')
    meet('minorInquiry')
    write('decideOnReport', plus(day, 45))
    if (roll(2) === 0) extend('decideOnReport', 'decision')
  }

  function objection(): void {
    const objectionStepId = take('objection', (on) => ({memberKey: 'member', ground: 'kin', decideBy: plus(on, 15)}))
    const lastDay = plus(day, 15)
    meet('object')
    write('answerObjection', plus(day, 7))
    write('decideObjection', lastDay)
    take('objection-answered', {objectionStepId})
    meet('answerObjection')
    if (day > lastDay || roll(2) === 0) return
    steps.push({id: 'decided', kind: 'objection-decided', onDay: day, details: {objectionStepId, upheld: false}})
    meet('decideObjection')
  }

  function seriousCase(corruption: boolean): void {
    appoint(true)
    if (corruption) write('tellNacc', plus(day, 30))
    if (corruption && roll(3) > 0) take('nacc-told', {}) && meet('tellNacc')
    const turn = roll(4)
    if (turn === 0) {
      take('suspended', {orderId: null})
      suspendedUntil = years(day, 1)
      write('endSuspension', suspendedUntil)
    } else if (turn === 1) {
      take('accused-left', {how: 'retired'})
      hasLeft = true
      write('punishAfterLeaving', years(day, 3))
    }
    write('object', ofPerson(plus(serve('order-served'), 7)))
    if (roll(2) === 0) objection()
    take('chair-informed', {})
    write('firstMeeting', plus(day, 7))
    take('meeting', {purpose: 'first', present: []})
    meet('firstMeeting')
    longFrom = day
    write('inquiry', plus(day, 120))
    write('reportDelay', plus(day, 180))
    for (let times = roll(3); times > 0; times--) extend('inquiry', 'inquiry')
    if (day > plus(longFrom, 120) && roll(2) === 0) take('delay-reported', {}) && meet('reportDelay')
    report('serious')
    meet('inquiry')
    if (day <= plus(longFrom, 180)) written.delete('reportDelay')
    write('sendToCommittee', plus(day, 45))
    take('sent-to-committee', {to: 'province'})
    meet('sendToCommittee')
  }

  function finding(): 'nacc' | 'nacc-unusual-wealth' | 'pacc' {
    const [finder = 'nacc', corruption] = [(['nacc', 'nacc-unusual-wealth', 'pacc'] as const)[roll(3)], roll(2) === 0]
    const days = finder === 'nacc' || (finder === 'pacc' && corruption) ? 30 : 60
    take('finding-received', {finder, serious: true, corruption, section: null})
    meet('screen')
    write('actOnFinding', plus(day, days))
    if (finder === 'nacc-unusual-wealth') return finder
    write('askReview', plus(day, 30))
    if (roll(2) === 0) return finder
    take('review-asked', {})
    meet('askReview')
    written.delete('actOnFinding')
    take('review-answered', {stands: true})
    write('actOnFinding', plus(day, days))
    return finder
  }

  function penalty(serious: boolean, isOnFinding = false) {
    const cut = {salary: null, cutPercent: null, cutMonths: null, cutAMonth: null, replacesStepId: null, orderId: null}
    const penaltyStepId = take('penalty-ordered', {
      penalty: serious ? 'ไล่ออก' : 'ภาคทัณฑ์',
      serious,
      section: '85',
      ...cut,
    })
    meet('decideMinor', 'decideOnReport', 'actOnFinding', 'punishAfterLeaving')
    if (written.get('askReview')?.metOn === null) written.delete('askReview')
    if (suspendedUntil !== null && day <= suspendedUntil) written.delete('endSuspension')
    else if (suspendedUntil !== null) meet('endSuspension')
    write('reportUp', plus(day, 30))
    const knownOn = serve('penalty-served')
    write('appeal', ofPerson(plus(knownOn, 30)))
    if (isOnFinding) write('sueOnFinding', ofPerson(plus(knownOn, 90)))
    if (roll(3) > 0) take('reported-up', {to: 'ministry-subcommittee'}) && meet('reportUp')
    take('appealed', {})
    meet('appeal')
    written.delete('sueOnFinding')
    write('ruleOnAppeal', plus(day, 120))
    for (let times = roll(3); times > 0; times--) {
      take('appeal-extended', {})
      write('ruleOnAppeal', plus(written.get('ruleOnAppeal')?.lastDay ?? '', 60))
    }
    const outcome = roll(2) === 0 ? 'upheld' : 'quashed-procedure'
    take('appeal-decided', {outcome})
    meet('ruleOnAppeal')
    if (outcome === 'upheld') return write('sue', ofPerson(plus(day, 90)))
    write('carryOut', plus(day, 30))
    if (hasLeft) write('finishAnew', years(day, 2))
    take('penalty-cancelled', {penaltyStepId, orderId: null})
    meet('carryOut')
    written.delete('punishAfterLeaving')
  }

  function tell() {
    write('screen', plus(day, 7))
    write('tellComplainant', plus(day, 15))
    if (roll(3) > 0) take('told', {what: roll(2) === 0 ? 'receipt' : 'progress'}) && meet('tellComplainant')
    const way = roll(4)
    if (way === 0) return penalty(true, finding() === 'nacc')
    const proposedOn = day
    take('screened', {end: 'ours', proposedOn})
    meet('screen')
    write('findFacts', plus(proposedOn, 45))
    const corruption = way > 1 && roll(2) === 0
    take('grounds-decided', {grounds: way > 1 ? 'serious' : 'minor', corruption})
    meet('findFacts')
    if (way > 1) seriousCase(corruption)
    else minorCase()
    penalty(way > 1)
  }

  try {
    tell()
  } catch (error) {
    if (error !== brokenOff) throw error
  }
  const running = [...written.values()].filter(({lastDay, metOn}) => metOn === null && lastDay >= day)
  const today = plus(running[(dice[1] ?? 0) % (running.length + 1)]?.lastDay ?? day, (dice[2] ?? 0) % 2)
  const [inquiry, answer, decision] = ['inquiry', 'answerObjection', 'decideObjection'].map((name) => written.get(name))
  // Drop two expected deadlines where they do not apply. `reportDelay`, the report due after 180 days, is not shown
  // during an inquiry's first 120 days. `answerObjection` lapses if an objection to a committee member is not decided
  // in time, because the member is then removed.
  if (longFrom && inquiry?.lastDay === plus(longFrom, 120) && today <= inquiry.lastDay) written.delete('reportDelay')
  if (answer?.metOn === null && decision && today > decision.lastDay) written.delete('answerObjection')
  return {receivedOn, steps, written: [...written.values()], today}
}
