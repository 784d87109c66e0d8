// Presents dockets and their accused as records for compliance rules to check. No label contains a person's name,
// because results are listed and exported.
import type {Facts, RuleRecord, RuleSubject} from '#core/rules'
import type {Day} from '#thai'
import {loadDossiers} from '../docket/docket.store.ts'
import type {Dossier} from '../docket/dossier.ts'
import type {DocketTable} from '../docket/tables.ts'
import {type CaseObligations, caseObligations} from './case-duties.ts'
import {buildComplaintFacts, buildGrievanceRuleFacts, getActiveProceedings} from './facts.ts'
import {createCaseObligationLister} from './occurrences.ts'
import {loadAccusedForRuleCheck, loadDocketsForRuleCheck} from './rule-subject.store.ts'

type ReadFacts = RuleSubject['facts']

/**
 * Returns a docket with only the steps taken by the date `on`. If the complaint's screening decision was signed after
 * that date, it is included as awaiting signature. This is because the investigation's time limit already runs during
 * that wait.
 */
function getDossierAsOf(dossier: Dossier, on: Day | null): Dossier {
  if (on === null) return dossier
  const {steps, proposed} = dossier
  const signedLater = steps.filter(({kind, onDay}) => kind === 'screened' && onDay > on)
  const byThen = (some: Dossier['steps']) => some.filter(({onDay}) => onDay <= on)
  return {...dossier, steps: byThen(steps), proposed: [...byThen(proposed), ...signedLater]}
}

const formatAnonymousLabel = ({reference}: DocketTable) => `เรื่องลับที่ ${reference}`

const createDocketFactsReader =
  (kind: DocketTable['kind'], factsOf: (dossier: Dossier) => Facts): ReadFacts =>
  async ({db}, which, on = null) =>
    (await loadDossiers(db, await loadDocketsForRuleCheck(db, kind, which))).map((dossier) => ({
      id: dossier.docket.id,
      unitId: dossier.docket.unitId,
      label: formatAnonymousLabel(dossier.docket),
      facts: factsOf(getDossierAsOf(dossier, on)),
    }))

const createAccusedFactsReader =
  (duties: CaseObligations): ReadFacts =>
  async (deps, which, on = null) => {
    const rows = await loadAccusedForRuleCheck(deps.db, which)
    const today = on ?? deps.clock.today()
    const readOccurrences = createCaseObligationLister(deps, duties, today)
    const found: RuleRecord[] = []
    for (const [at, whole] of (await loadDossiers(deps.db, rows)).entries()) {
      const dossier = getDossierAsOf(whole, on)
      const {docket, accused} = dossier
      const who = accused.find(({id}) => id === rows[at]?.accusedId)
      if (!who) continue
      found.push({
        id: who.id,
        unitId: docket.unitId,
        label: `${formatAnonymousLabel(docket)}${accused.length > 1 ? ` ผู้ถูกกล่าวหาคนที่ ${accused.indexOf(who) + 1}` : ''}`,
        facts: duties.facts(dossier, getActiveProceedings(dossier, who), today),
        occurrences: await readOccurrences(dossier, who),
      })
    }
    return found
  }

export const docketFactReaders = {
  complaint: createDocketFactsReader('complaint', buildComplaintFacts),
  grievance: createDocketFactsReader('grievance', buildGrievanceRuleFacts),
  disciplinaryCase: createAccusedFactsReader(caseObligations.disciplinaryCase),
  penaltyOrder: createAccusedFactsReader(caseObligations.penaltyOrder),
  appeal: createAccusedFactsReader(caseObligations.appeal),
}
