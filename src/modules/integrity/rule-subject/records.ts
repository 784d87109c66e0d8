// Dockets and their accused as records for the rules. Results are listed and exported, so no label bears a name.
import type {Facts, RuleSubject} from '#core/rules'
import type {Day} from '#thai'
import {dossiersOf} from '../docket/docket.store.ts'
import type {Dossier} from '../docket/dossier.ts'
import type {Whose} from '../docket/standing.ts'
import type {DocketTable} from '../docket/tables.ts'
import {caseFacts} from './case-facts.ts'
import {appealFacts, complaintFacts, grievanceFacts, penaltyFacts, proceedingsOf} from './facts.ts'
import {accusedToJudge, docketsToJudge} from './rule-subject.store.ts'

type ReadFacts = RuleSubject['facts']

/** A docket as it stood on another day. The time for fact-finding runs while its screening waits for the signature. */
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
  (factsOf: (dossier: Dossier, whose: Whose, today: Day) => Facts): ReadFacts =>
  async ({db, clock}, which, on = null) => {
    const rows = await accusedToJudge(db, which)
    return (await dossiersOf(db, rows)).flatMap((whole, at) => {
      const dossier = asOn(whole, on)
      const {docket, accused} = dossier
      const who = accused.find(({id}) => id === rows[at]?.accusedId)
      if (!who) return []
      const label = `${labelOf(docket)}${accused.length > 1 ? ` ผู้ถูกกล่าวหาคนที่ ${accused.indexOf(who) + 1}` : ''}`
      return {
        id: who.id,
        unitId: docket.unitId,
        label,
        facts: factsOf(dossier, proceedingsOf(dossier, who), clock.today()),
      }
    })
  }

export const records = {
  complaint: ofDockets('complaint', complaintFacts),
  grievance: ofDockets('grievance', grievanceFacts),
  disciplinaryCase: ofAccused(caseFacts),
  penaltyOrder: ofAccused(penaltyFacts),
  appeal: ofAccused((_, whose) => appealFacts(whose)),
}
