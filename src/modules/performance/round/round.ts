// A round of appraisals: the rules that are announced before it begins, and the last day of each step.

import type {Translate} from '#core'
import {readJson, shortIdCode} from '#lib'
import type {AppraisalRoundState, AppraisalRoundTable} from '../appraisal/tables.ts'
import type {Competencies} from './competencies.ts'
import {type AppraisalScheme, getAppraisalScheme, type RatingBand} from './scheme.ts'

export const appraisalsPath = '/appraisal'
export const roundsPath = `${appraisalsPath}/rounds`
export const roundPath = (id: string): string => `${roundsPath}/${id}`
export const releaseDatePath = (id: string): string => `${roundPath(id)}/release-date`

export const appraisalsCrumb = (t: Translate) => ({label: t('appraisalRound.many'), href: appraisalsPath})

/** Returns the URL path of the results workbook that serves as the annex of a salary increase order. */

export const roundSubject = 'AppraisalRound'
export const appraisalRoundApprovalKindName = 'appraisal-announcement'

/** The record whose history shows changes to a round's announcements. */
export const toAppraisalRoundRecordRef = ({id, unitId}: Pick<AppraisalRoundTable, 'id' | 'unitId'>) => ({
  subject: roundSubject,
  subjectId: id,
  unitId,
})

export const badgeToneByRoundState = {
  draft: 'neutral',
  proposed: 'attention',
  approved: 'info',
  announced: 'info',
  open: 'attention',
  told: 'good',
  destroyed: 'neutral',
} as const satisfies Record<AppraisalRoundState, string>

export const getRoundScheme = ({
  staffKind,
  startsOn,
}: Pick<AppraisalRoundTable, 'staffKind' | 'startsOn'>): AppraisalScheme => getAppraisalScheme(staffKind, startsOn)

type RoundNameParts = Pick<AppraisalRoundTable, 'staffKind' | 'startsOn' | 'number' | 'fiscalYear'>

/** Formats a round's name, such as 'ข้าราชการ รอบที่ 1 ปีงบประมาณ พ.ศ. 2570'. */
export const formatAppraisalRoundName = (round: RoundNameParts, {t}: {t: Translate}): string =>
  t(getRoundScheme(round).rounds.length > 1 ? 'appraisalRound.name' : 'appraisalRound.yearName', {
    kind: round.staffKind,
    number: round.number,
    year: round.fiscalYear,
  })

/**
 * Returns a round's reference code for disposal lists and legal holds. The suffix distinguishes the rounds of different
 * units and staff categories.
 */
export const formatAppraisalRoundCode = ({
  id,
  number,
  fiscalYear,
}: Pick<AppraisalRoundTable, 'id' | 'number' | 'fiscalYear'>) => `${number}/${fiscalYear}-${shortIdCode(id)}`

export const parseRatingBands = ({bands}: Pick<AppraisalRoundTable, 'bands'>): RatingBand[] => readJson(bands)

export const isCivilServantRound = ({staffKind}: Pick<AppraisalRoundTable, 'staffKind'>): boolean =>
  staffKind === 'ข้าราชการ'

/** Returns the competencies that apply in a round. Only civil servants have types of position. */
export function parseRoundCompetencies(round: Pick<AppraisalRoundTable, 'competencies' | 'staffKind'>): Competencies {
  const stored = readJson(round.competencies)
  return isCivilServantRound(round) ? stored : {forAll: stored.forAll, byType: {}}
}
