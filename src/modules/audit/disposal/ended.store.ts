// Which engagements have ended with all that followed from them, and are needed for nothing else.
import {sql} from 'kysely'
import type {Ability, Reader} from '#core'
import type {Ended} from '#services/disposal'
import type {Day} from '#thai'
import {engagements} from '../fieldwork/engagement/engagement.store.ts'
import {isConsulting} from '../fieldwork/engagement/engagement.ts'
import type {EngagementTable} from '../fieldwork/engagement/tables.ts'
import {windowOf} from '../fieldwork/team/impairment.ts'
import {openStates} from '../follow-up/finding/follow-up/follow-up.ts'

export const undestroyed = (db: Reader, ability: Ability) =>
  engagements.all(db, ability).where('destroyedOn', 'is', null)

export const referenceOf = ({number, fiscalYear}: EngagementTable): string => `${number}/${fiscalYear}`

const its = sql`finding.engagement_id = engagement.id`
const itsTorts = sql`from finding join tort_case on tort_case.finding_id = finding.id where ${its}`

const isFollowedUp = sql<boolean>`exists (select 1 from finding where ${its} and state in (${sql.join([...openStates])}))`
const hasOpenTort = sql<boolean>`exists (select 1 ${itsTorts} and tort_case.closed_on is null)`

const awaitsCommittee = sql<boolean>`exists (select 1 from finding join agenda_offer on agenda_offer.subject = 'Finding'
  and agenda_offer.subject_id = finding.id where ${its} and agenda_offer.state = 'waiting')`

const isBeingAssessed = sql<boolean>`exists (select 1 from sampled_engagement as sampled
  join quality_assessment on quality_assessment.id = sampled.assessment_id
  where sampled.engagement_id = engagement.id and sampled.dropped = 0 and quality_assessment.completed_on is null)`

/** Those with a file from the agency that a working paper of another engagement holds as evidence. */
const lending = sql<string>`(select coalesce(finding.engagement_id, document_request.engagement_id, '') from evidence
  join file on file.id = evidence.file_id
  left join document_request on document_request.id = file.subject_id
  left join finding_response on finding_response.id = file.subject_id
  left join follow_up on follow_up.id = file.subject_id
  left join finding on finding.id = coalesce(finding_response.finding_id, follow_up.finding_id)
  where evidence.origin is not null
  and evidence.engagement_id <> coalesce(finding.engagement_id, document_request.engagement_id, ''))`

const lastDays = [
  sql<Day | null>`(select max(finding.closed_on) from finding where ${its})`.as('findingsOn'),
  sql<Day | null>`(select max(on_day) from finding join follow_up on follow_up.finding_id = finding.id
    where ${its})`.as('followedOn'),
  sql<Day | null>`(select max(tort_case.closed_on) ${itsTorts})`.as('tortsOn'),
  sql<Day | null>`(select max(sent_on) from distribution where engagement_id = engagement.id)`.as('sentOn'),
] as const

export async function endedEngagements(db: Reader, ability: Ability, until: Day, id?: string): Promise<Ended[]> {
  const rows = await undestroyed(db, ability)
    .select(lastDays)
    .where('state', 'in', ['closed', 'cancelled'])
    .where((where) => where('closedOn', '<=', until).or('cancelledOn', '<=', until))
    .where(({not, or}) => not(or([isFollowedUp, hasOpenTort, awaitsCommittee, isBeingAssessed])))
    .where('id', 'not in', lending)
    .$if(id !== undefined, (query) => query.where('id', '=', id ?? ''))
    .orderBy('id')
    .execute()
  const underWay = await db
    .selectFrom('engagement')
    .select(['unitId', 'startedOn'])
    .where('state', 'not in', ['closed', 'cancelled'])
    .where('startedOn', 'is not', null)
    .execute()
  /** Who gave advice may be impaired in an audit that began soon after. */
  const bearsOnIndependence = (row: EngagementTable, endedOn: Day) =>
    isConsulting(row) &&
    underWay.some((other) => other.unitId === row.unitId && windowOf(other, null, until).since <= endedOn)
  return rows
    .flatMap((row) => {
      const days = [row.closedOn, row.cancelledOn, row.findingsOn, row.followedOn, row.tortsOn, row.sentOn]
      const endedOn = days.reduce<Day>((last, day) => (day !== null && day > last ? day : last), '')
      return endedOn > until || bearsOnIndependence(row, endedOn)
        ? []
        : {id: row.id, reference: referenceOf(row), endedOn}
    })
    .sort((a, b) => a.endedOn.localeCompare(b.endedOn))
}
