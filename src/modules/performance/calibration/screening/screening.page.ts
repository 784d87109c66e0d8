import {can, type Deps} from '#core'
import {findCommitteeName} from '#modules/committee'
import {fullName} from '#thai'
import type {PageViewerContext} from '#web'
import {roundSubject} from '../../round/round.ts'
import {type CalibrationUnitDirectory, findOfficeLabel, screeningSubject} from '../calibration.ts'
import type {CalibrationRound} from '../calibration-rounds.store.ts'
import type {AppraisalScreeningTable} from '../tables.ts'
import {findVisibleScreening, listScreeningOpinionsForUser, type ScreeningOpinionRow} from './screening.store.ts'
import {screeningAnswerPath, screeningOpinionsPath, screeningPath} from './screening.ts'

type ScreeningPageData = {
  round: CalibrationRound
  screening: AppraisalScreeningTable | null
  committee: string | null
  opinions: readonly ScreeningOpinionRow[]
  directory: CalibrationUnitDirectory
}

/**
 * Returns a label for what a screening committee's opinion is about: one official, one office or the whole list of
 * scores.
 */
const describeOpinionSubject = (
  row: ScreeningOpinionRow,
  directory: CalibrationUnitDirectory,
  {t}: PageViewerContext,
): string => {
  const {title, firstName, surname} = row
  if (title !== null && firstName !== null && surname !== null) return fullName({title, firstName, surname})
  return findOfficeLabel(directory, row.unitId) ?? t('calibration.opinion.all')
}

/** The committee and its opinions, shown beside the chart of a round. */
function buildScreeningView(
  {round, screening, committee, opinions, directory}: ScreeningPageData,
  reader: PageViewerContext,
) {
  const {ability, t} = reader
  const canEdit = can(ability, 'edit', roundSubject, round)
  const opines = screening !== null && can(ability, 'opine', screeningSubject, screening)
  return {
    committee,
    name: canEdit && round.state === 'open' && opinions.length === 0 ? screeningPath(round.id) : null,
    opine: round.state === 'open' && opines ? screeningOpinionsPath(round.id) : null,
    opinions: opinions.map((row) => ({
      id: row.id,
      about: describeOpinionSubject(row, directory, reader),
      badge: {
        tone: row.agrees === 1 ? 'good' : row.answer === null ? 'attention' : 'info',
        label: t(`calibration.opinion.${row.agrees === 1 ? 'agrees' : 'differs'}`),
      },
      opinion: row.opinion,
      meeting: t('calibration.opinion.meeting', {number: row.meetingNumber, day: row.heldOn}),
      answered:
        row.answer === null
          ? null
          : t(`calibration.opinion.answered.${row.answer}`, {
              day: row.answeredOn ?? '',
              reason: row.answerReason ?? '',
            }),
      correct: canEdit && row.answer !== null ? screeningAnswerPath(round.id, row.id) : null,
      withdraw:
        opines && (canEdit || row.answer === null) ? `${screeningOpinionsPath(round.id)}/${row.id}/withdrawal` : null,
      answer: canEdit && row.agrees === 0 && row.answer === null ? screeningAnswerPath(round.id, row.id) : null,
    })),
  }
}
export type ScreeningView = ReturnType<typeof buildScreeningView>

/** The screening committee of a round and its opinions, if this reader may see them. */
export async function loadScreeningView(
  {db}: Pick<Deps, 'db'>,
  round: CalibrationRound,
  directory: CalibrationUnitDirectory,
  reader: PageViewerContext,
  readerOfficialId: string | null,
) {
  const screening = (await findVisibleScreening(db, reader.ability, round.id)) ?? null
  const committee = screening === null ? null : await findCommitteeName(db, screening.committeeId)
  const opinions = screening === null ? [] : await listScreeningOpinionsForUser(db, round.id, readerOfficialId)
  return buildScreeningView({round, screening, committee, opinions, directory}, reader)
}
