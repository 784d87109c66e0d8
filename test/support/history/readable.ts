// Checks that everything recorded in the audit trail has a readable label in both languages.

import {modules} from '#app/modules.ts'
import {type Listener, langs, type Payload, translator} from '#core'
import {describeEventType, findTrailFieldLabel, formatAuditFieldValue} from '#services/history'

/** The audit trail fields that are deliberately not shown in a record's history, each with the reason. */
const unread: Record<string, string> = {
  fileId: 'the name of the file stands beside it, unless it is confidential',
  ...all(
    'AppraisalRound',
    ['agrees', 'opinion', 'meeting', 'answer', 'reason'],
    'a round is open to all officials, its screening is not',
  ),
  ...all(
    'AppraisalResult',
    ['agrees', 'opinion', 'meeting', 'answer', 'reason'],
    'the screening is for those who keep it',
  ),
  ...all('AppraisalRound', ['by', 'list'], 'say which of the lists was exported'),
  ...all('Check', ['judged', 'outcomes', 'standing', 'count', 'filter'], 'stand on the page of the results'),
  ...all(
    'Finding',
    ['stance', 'reasons', 'action', 'actionDueOn', 'givenOn'],
    'an answer is for the agency until its head confirms it',
  ),
  ...all('Backup', ['bytes', 'records', 'attachments', 'given', 'missing'], 'stand on the page of the backups'),
  ...all('Finding', ['confirmedByName', 'confirmedOn'], 'the event of the confirmation says who and when'),
  'OfficeParameter.own': 'is so unless the value is that of the rule',
  'Official.importId': 'the import has an event of its own, with its file',
  ...all('RoleGrant', ['scopeId', 'scopeKind'], 'the name of the unit stands beside them'),
}

function all(subject: string, fields: string[], why: string): Record<string, string> {
  return Object.fromEntries(fields.map((field) => [`${subject}.${field}`, why]))
}

const kinds = new Map(modules.flatMap(({records = {}}) => Object.entries(records)))

/**
 * Whether a value is shown as a raw code such as `not-yet` instead of a label. Account names are exempt, because users
 * choose them.
 */
const isCode = (field: string, text: string) => field !== 'accountName' && /^[a-z]+(-[a-z]+)+$/.test(text)

/** Lists the fields and values of an event that have no label in the record's history. */
export function listUnlabelledEventFields({subject, before, after}: {subject: string} & Payload): string[] {
  const kind = kinds.get(subject)
  if (!kind) return []
  const fields = [...Object.entries(before ?? {}), ...Object.entries(after ?? {})]
  return langs.flatMap((lang) =>
    fields.flatMap(([field, value]) => {
      if (field in unread || `${subject}.${field}` in unread) return []
      const label = findTrailFieldLabel(subject, field, translator(lang), kind)
      const text = formatAuditFieldValue(field, value, lang, (other) => (kinds.get(other)?.names ? '…' : null), kind)
      return [
        ...(label === null ? [`${lang} trail.fieldOf.${subject}.${field}`] : []),
        ...(text === undefined || isCode(field, text ?? '') ? [`${lang} trail.value.${field}: ${value}`] : []),
      ]
    }),
  )
}

/**
 * A listener that throws if a test records an event about one of Mukda's record types and the event type has no label.
 */
export const missingEventLabelListener: Listener = {
  async listen(_work, events) {
    for (const {type, subject} of events)
      for (const t of langs.map(translator))
        if (kinds.has(subject) && !type.startsWith('test.') && describeEventType(type, t) === t('event.other'))
          throw new Error(`No words for ${type}`)
  },
}
