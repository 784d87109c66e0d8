// A round of appraisals: the rules that are announced before it begins, and the last day of each step.

import type {Translate} from '#core'
import {codeOf, readJson} from '#lib'
import type {AppraisalRoundTable, RoundState} from '../appraisal/tables.ts'
import type {Competencies} from './competencies.ts'
import {type Band, type Scheme, schemeOn} from './scheme.ts'

export const appraisalsPath = '/appraisal'
export const roundsPath = `${appraisalsPath}/rounds`
export const roundPath = (id: string): string => `${roundsPath}/${id}`
export const releaseDatePath = (id: string): string => `${roundPath(id)}/release-date`

export const appraisalsCrumb = (t: Translate) => ({label: t('appraisalRound.many'), href: appraisalsPath})

/** Returns the URL path of the results workbook that serves as the annex of a salary increase order. */
export const salaryAnnexPath = (id: string): string => `${roundPath(id)}/salary-annex.xlsx`

export const roundSubject = 'AppraisalRound'
export const roundMatter = 'appraisal-announcement'

/** The record whose history shows changes to a round's announcements. */
export const roundRecord = ({id, unitId}: Pick<AppraisalRoundTable, 'id' | 'unitId'>) => ({
  subject: roundSubject,
  subjectId: id,
  unitId,
})

export const roundTones = {
  draft: 'neutral',
  proposed: 'attention',
  approved: 'info',
  announced: 'info',
  open: 'attention',
  told: 'good',
  destroyed: 'neutral',
} as const satisfies Record<RoundState, string>

export const schemeOf = ({staffKind, startsOn}: Pick<AppraisalRoundTable, 'staffKind' | 'startsOn'>): Scheme =>
  schemeOn(staffKind, startsOn)

type Named = Pick<AppraisalRoundTable, 'staffKind' | 'startsOn' | 'number' | 'fiscalYear'>

/** Formats a round's name, such as 'ข้าราชการ รอบที่ 1 ปีงบประมาณ พ.ศ. 2570'. */
export const roundName = (round: Named, {t}: {t: Translate}): string =>
  t(schemeOf(round).rounds.length > 1 ? 'appraisalRound.name' : 'appraisalRound.yearName', {
    kind: round.staffKind,
    number: round.number,
    year: round.fiscalYear,
  })

/**
 * Returns a round's reference code for disposal lists and legal holds. The suffix distinguishes the rounds of different
 * units and staff categories.
 */
export const roundCode = ({id, number, fiscalYear}: Pick<AppraisalRoundTable, 'id' | 'number' | 'fiscalYear'>) =>
  `${number}/${fiscalYear}-${codeOf(id)}`

export const bandsOf = ({bands}: Pick<AppraisalRoundTable, 'bands'>): Band[] => readJson(bands)

export const isOfCivilServants = ({staffKind}: Pick<AppraisalRoundTable, 'staffKind'>): boolean =>
  staffKind === 'ข้าราชการ'

/** Returns the competencies that apply in a round. Only civil servants have types of position. */
export function competenciesIn(round: Pick<AppraisalRoundTable, 'competencies' | 'staffKind'>): Competencies {
  const stored = readJson(round.competencies)
  return isOfCivilServants(round) ? stored : {forAll: stored.forAll, byType: {}}
}
