import type {Reader} from '#core'
import {findDepartedOfficialIds} from '#modules/personnel'
import type {Day} from '#thai'
import {getEditionAfterChange} from './agreement/change.ts'
import {selectAppraisalsWithNames} from './appraisal/appraisal.store.ts'
import {listRoundUnitIds, loadHierarchyWithSuccessors, mayHaveHeadedUnit} from './appraisal/hierarchy.store.ts'
import {listSuperiorsOnDate} from './appraisal/superiors.ts'
import {listOpenAppraisalRounds} from './round/round.store.ts'

/**
 * Lists the appraisal segments (parts of officials' appraisals) that an appraiser has yet to score. When an appraiser
 * leaves, their segments may pass automatically to a higher superior. Those are listed too, so that they can still be
 * handed over to a successor.
 */
export async function listUnscoredAppraisalSegmentsOfAssessor(db: Reader, officialId: string, today: Day) {
  const open = selectAppraisalsWithNames(db)
    .innerJoin('appraisalShare as share', 'share.appraisalId', 'appraisal.id')
    .select(['share.id as shareId', 'share.unitId as shareUnitId', 'share.startsOn as shareStartsOn'])
    .where('share.state', '<>', 'scored')
    .orderBy('official.sortKey')
    .orderBy('share.id')
  const found = await open.where('share.assessorId', '=', officialId).execute()
  for (const round of await listOpenAppraisalRounds(db)) {
    if (!(await mayHaveHeadedUnit(db, officialId, round))) continue
    if ((await findDepartedOfficialIds(db, [officialId], today, {since: round.startsOn})).size === 0) continue
    const hierarchy = await loadHierarchyWithSuccessors(db, round.unitId, round, today)
    const vacant = [...(hierarchy.successions ?? [])].flatMap(([unitId, {departed, headId}]) =>
      headId === null && departed.includes(officialId) ? listRoundUnitIds(hierarchy, unitId, []) : [],
    )
    const rows = await open
      .where('appraisal.roundId', '=', round.id)
      .where('share.assigned', '=', 0)
      .where('share.unitId', 'in', ['', ...vacant])
      .execute()
    for (const row of rows)
      if (
        listSuperiorsOnDate(hierarchy, row.officialId, row.shareUnitId, row.shareStartsOn)[0]?.officialId === officialId
      )
        found.push(row)
  }
  return [...new Map(found.map((row) => [row.shareId, row])).values()]
}

export const listOpenAppraisalsOfReviewer = (db: Reader, officialId: string) =>
  selectAppraisalsWithNames(db)
    .where('appraisal.state', 'in', ['under-way', 'scored', 'forwarded'])
    .where((is) =>
      is('upperId', '=', officialId).or(is('reviewerId', '=', officialId).and('appraisal.state', '<>', 'forwarded')),
    )
    .orderBy('official.sortKey')
    .orderBy('appraisal.id')
    .execute()

export const listUnitsAssessedBy = (db: Reader, officialId: string, day: Day) =>
  db
    .selectFrom('unitAssessor')
    .innerJoin('unit', 'unit.id', 'unitAssessor.unitId')
    .selectAll('unitAssessor')
    .select('unit.name')
    .where('officialId', '=', officialId)
    .where((is) => is('toDay', 'is', null).or('toDay', '>=', day))
    .orderBy('unitAssessor.id')
    .execute()

/**
 * Builds the query for agreements that are unsigned or have an unsubmitted report. With `before`, only reports on
 * periods that ended before that date count.
 */
function openAgreements(db: Reader, before?: Day) {
  const unsent = db.selectFrom('agreementReport').select('agreementId').where('sentOn', 'is', null)
  return db
    .selectFrom('agreement')
    .innerJoin('unit', 'unit.id', 'agreement.unitId')
    .selectAll('agreement')
    .select('unit.name as unitName')
    .where('agreement.state', '<>', 'cancelled')
    .where((is) =>
      is('agreement.state', '<>', 'signed').or(
        'agreement.id',
        'in',
        before ? unsent.where('endsOn', '<', before) : unsent,
      ),
    )
    .orderBy('agreement.id')
}

export const listOpenAgreementsOfOfficial = (db: Reader, officialId: string, day: Day) =>
  openAgreements(db, day).where('agreement.officialId', '=', officialId).execute()

/**
 * Lists the indicators for which an official is responsible in unfinished performance agreements. It includes
 * indicators assigned to them only in an amendment that is not yet fully signed.
 */
export async function listOpenIndicatorsOfOwner(db: Reader, officialId: string) {
  const stored = await db
    .selectFrom('indicator')
    .selectAll()
    .where('ownerOfficialId', '=', officialId)
    .orderBy('id')
    .execute()
  const changes = await db
    .selectFrom('agreementChange')
    .select('newEdition')
    .where('state', 'in', ['draft', 'proposed', 'half-signed'])
    .where('newEdition', 'like', `%${officialId}%`)
    .execute()
  const drafted = changes.flatMap((change) => getEditionAfterChange(change).indicators)
  const own = [...stored, ...drafted].filter((row) => row.ownerOfficialId === officialId && row.weight > 0)
  const agreements = await openAgreements(db)
    .where('agreement.id', 'in', ['', ...own.map(({agreementId}) => agreementId)])
    .execute()
  return [...new Map(own.map((row) => [row.id, row])).values()].flatMap((row) => {
    const agreement = agreements.find(({id}) => id === row.agreementId)
    return agreement ? [{...row, agreement, isStored: stored.some(({id}) => id === row.id)}] : []
  })
}
