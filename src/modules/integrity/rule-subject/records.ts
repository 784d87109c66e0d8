// Presents dockets and their accused as records for compliance rules to check. No label contains a person's name,
// because results are listed and exported.
import type {Facts, RuleRecord, RuleSubject} from '#core/rules'
import type {Day} from '#thai'
import {dossiersOf} from '../docket/docket.store.ts'
import type {Dossier} from '../docket/dossier.ts'
import type {DocketTable} from '../docket/tables.ts'
import {type CaseDuties, caseDuties} from './case-duties.ts'
import {complaintFacts, grievanceFacts, proceedingsOf} from './facts.ts'
import {occurrenceReader} from './occurrences.ts'
import {accusedToJudge, docketsToJudge} from './rule-subject.store.ts'

type ReadFacts = RuleSubject['facts']

/**
 * Returns a docket as it was on a given date. A screening signed later is treated as pending, because the time limit
 * for the investigation runs while the screening awaits signature.
 */
function asOn(dossier: Dossier, on: Day | null): Dossier {
  if (on === null) return dossier
  const {steps, proposed} = dossier
  const signedLater = steps.filter(({kind, onDay}) => kind === 'screened' && onDay > on)
  const byThen = (some: Dossier['steps']) => some.filter(({onDay}) => onDay <= on)
  return {...dossier, steps: byThen(steps), proposed: [...byThen(proposed), ...signedLater]}
}

const labelOf = ({reference}: DocketTable) => `เรื่องลับที่ ${reference}`

const ofDockets =
  (kind: DocketTable['kind'], factsOf: (dossier: Dossier) => Facts): ReadFacts =>
  async ({db}, which, on = null) =>
    (await dossiersOf(db, await docketsToJudge(db, kind, which))).map((dossier) => ({
      id: dossier.docket.id,
      unitId: dossier.docket.unitId,
      label: labelOf(dossier.docket),
      facts: factsOf(asOn(dossier, on)),
    }))

const ofAccused =
  (duties: CaseDuties): ReadFacts =>
  async (deps, which, on = null) => {
    const rows = await accusedToJudge(deps.db, which)
    const today = on ?? deps.clock.today()
    const readOccurrences = occurrenceReader(deps, duties, today)
    const found: RuleRecord[] = []
    for (const [at, whole] of (await dossiersOf(deps.db, rows)).entries()) {
      const dossier = asOn(whole, on)
      const {docket, accused} = dossier
      const who = accused.find(({id}) => id === rows[at]?.accusedId)
      if (!who) continue
      found.push({
        id: who.id,
        unitId: docket.unitId,
        label: `${labelOf(docket)}${accused.length > 1 ? ` ผู้ถูกกล่าวหาคนที่ ${accused.indexOf(who) + 1}` : ''}`,
        facts: duties.facts(dossier, proceedingsOf(dossier, who), today),
        occurrences: await readOccurrences(dossier, who),
      })
    }
    return found
  }

export const records = {
  complaint: ofDockets('complaint', complaintFacts),
  grievance: ofDockets('grievance', grievanceFacts),
  disciplinaryCase: ofAccused(caseDuties.disciplinaryCase),
  penaltyOrder: ofAccused(caseDuties.penaltyOrder),
  appeal: ofAccused(caseDuties.appeal),
}
