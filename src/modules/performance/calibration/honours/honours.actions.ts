import type {Deps, Tx} from '#core'
import {conflict} from '#lib'
import {archiveSignedDocument, type SignedOriginalScanInput} from '#services/documents'
import {field, type VersionedInput} from '#web'
import {hundredPercentWeight, weightDecimalPlaces} from '../../decimal.ts'
import {optionalScaledDecimalSchema} from '../../decimal-field.ts'
import {buildNumberedRowKeys} from '../../forms.ts'
import {assertValidAnnouncementNumber, lockEditableAppraisalRound} from '../../round/round.actions.ts'
import {parseRatingBands, toAppraisalRoundRecordRef} from '../../round/round.ts'
import type {RatingBand} from '../../round/scheme.ts'
import {honoursAnnouncementTemplate} from './honours.paper.ts'
import {lockTopRatingsAnnouncement, topRatingsAnnouncements} from './honours.store.ts'

const limits = {places: weightDecimalPlaces, min: 0, max: hundredPercentWeight}

/** Builds one form row per rating band, in order, for its salary increase percentage. */
export const buildIncreasePercentRows = (bands: readonly RatingBand[]) =>
  field.rows({
    keys: buildNumberedRowKeys(bands.length),
    nameOf: (_, key) => `percent${key}`,
    fieldsOf: () => ({
      percent: field.custom({kind: 'text', optional: true, max: 8}, optionalScaledDecimalSchema(limits)),
    }),
  })

export const honoursFields = {
  publishedOn: field.actDay(),
  number: field.text(120),
  percents: buildIncreasePercentRows([]),
}
type HonoursInput = VersionedInput<typeof honoursFields> & SignedOriginalScanInput

/**
 * Publishes the names of the officials with top ratings, as the round's announcement promises. Publishing again
 * corrects the earlier publication.
 * @throws Refusal conflict if no result has been released yet.
 */
export async function publishTopRatedOfficials(
  tx: Tx,
  deps: Deps,
  roundId: string,
  {percents: rows, version, signer, scan, signerChanges, ...published}: HonoursInput,
): Promise<void> {
  const round = await lockEditableAppraisalRound(tx, roundId, 'open', 'told')
  if (round.toldOn === null) throw conflict('calibration.problem.notTold')
  const before = await lockTopRatingsAnnouncement(tx.db, roundId)
  if ((before?.version ?? 0) !== version) throw conflict('refusal.changed')
  if (published.number && published.number !== before?.number)
    await assertValidAnnouncementNumber(tx, round, 'number', {text: published.number, on: published.publishedOn})
  const percents = parseRatingBands(round)
    .map(({grade}, at) => ({grade, percent: rows[at]?.percent ?? null}))
    .filter(({percent}) => percent !== null)
  const input = {roundId, ...published, percents: JSON.stringify(percents)}
  await topRatingsAnnouncements.put(tx, before, input, 'names-published', {unitId: round.unitId})
  const issued = {subjectId: roundId, record: toAppraisalRoundRecordRef(round), on: published.publishedOn}
  await archiveSignedDocument(tx, deps, honoursAnnouncementTemplate, issued, {signer, scan, signerChanges})
}
