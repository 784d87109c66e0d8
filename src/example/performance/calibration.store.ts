// Queries that find the unfinished work in an appraisal round of the example province.
import type {Reader} from '#core'
import {fullName} from '#thai'

type Name = {title: string | null; firstName: string | null; surname: string | null}

const nameOf = ({title, firstName, surname}: Name): string =>
  title === null || firstName === null || surname === null ? '' : fullName({title, firstName, surname})

export type DemoAppraisalSegment = {
  id: string
  appraisalId: string
  version: number
  assessorId: string | null
  assessorOffice: string | null
  assessorName: string
  /** The official being assessed. */
  officialId: string
  officialName: string
}

export async function listDemoAppraisalSegments(db: Reader, roundId: string): Promise<DemoAppraisalSegment[]> {
  const rows = await db
    .selectFrom('appraisalShare')
    .innerJoin('appraisal', 'appraisal.id', 'appraisalShare.appraisalId')
    .innerJoin('official as own', 'own.id', 'appraisal.officialId')
    .leftJoin('official', 'official.id', 'appraisalShare.assessorId')
    .select(['own.id as officialId', 'own.title as ownTitle', 'own.firstName as ownName', 'own.surname as ownSurname'])
    .select(['appraisalShare.id', 'appraisalShare.appraisalId', 'appraisalShare.version'])
    .select(['appraisalShare.assessorId', 'appraisalShare.assessorOffice'])
    .select(['official.title', 'official.firstName', 'official.surname'])
    .where('appraisalShare.roundId', '=', roundId)
    .where((where) =>
      where.or([
        where('appraisalShare.assessorId', 'is not', null),
        where('appraisalShare.assessorOffice', 'is not', null),
      ]),
    )
    .orderBy('appraisalShare.assessorId')
    .orderBy('appraisalShare.id')
    .execute()
  return rows.map(({ownTitle, ownName, ownSurname, ...row}) => ({
    ...row,
    assessorName: nameOf(row),
    officialName: fullName({title: ownTitle, firstName: ownName, surname: ownSurname}),
  }))
}

/** Returns the item IDs of each appraisal segment in a round, keyed by segment ID. */
export async function mapItemIdsByAppraisalSegment(db: Reader, roundId: string): Promise<Map<string, string[]>> {
  const rows = await db
    .selectFrom('appraisalItem')
    .innerJoin('appraisalShare', 'appraisalShare.id', 'appraisalItem.shareId')
    .select(['appraisalItem.id', 'appraisalItem.shareId'])
    .where('appraisalShare.roundId', '=', roundId)
    .execute()
  const found = new Map<string, string[]>()
  for (const {id, shareId} of rows) found.set(shareId, [...(found.get(shareId) ?? []), id])
  return found
}

const states = {reviewer: 'scored', upper: 'forwarded', official: 'told'} as const

/**
 * Lists the appraisal forms waiting for the person named by `place`: the reviewer, the higher reviewer or the appraised
 * official. Each row includes that person's ID and name. If no such person is assigned, the form is waiting for the
 * governor.
 */
export async function listAppraisalsAwaitingRole(
  db: Reader,
  roundId: string,
  place: 'reviewer' | 'upper' | 'official',
) {
  const rows = await db
    .selectFrom('appraisal')
    .leftJoin('official', 'official.id', `appraisal.${place}Id`)
    .select(['appraisal.id', 'appraisal.version', 'official.id as superiorId'])
    .select(['official.title', 'official.firstName', 'official.surname'])
    .where('appraisal.roundId', '=', roundId)
    .where('appraisal.state', '=', states[place])
    .orderBy('appraisal.id')
    .execute()
  return rows.map((row) => ({...row, superiorName: nameOf(row)}))
}
