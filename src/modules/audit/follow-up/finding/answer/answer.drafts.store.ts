// Keeps an agency's drafts of its response to a finding from the auditors, who receive only what its head confirms.
import {type SqlBool, sql} from 'kysely'
import {visible} from '#core'
import {buildDraftCondition, precedesRelease, type TrailReader} from '#services/history'

export const responseDraftEventTypes = ['prepared', 'changed', 'returned', 'replaced'].map(
  (verb) => `audit.finding.response-${verb}`,
)

/** The events of an unconfirmed response are stored in the history of its finding. */
export const responseDraftEvents = ({ability}: TrailReader) =>
  sql<SqlBool>`(event.type in (${sql.join(responseDraftEventTypes)})
    and not exists (select 1 from finding
      where finding.id = event.subject_id and ${visible(ability, 'answer', 'Finding', 'finding')}))`

export const responseFileDraftEvents = ({ability}: TrailReader) =>
  buildDraftCondition(
    'findingResponse',
    sql`exists (select 1 from finding
      where finding.id = finding_response.finding_id and ${visible(ability, 'answer', 'Finding', 'finding')})`,
    precedesRelease('Finding', ['audit.finding.response-confirmed'], 'findingResponse.findingId'),
  )
