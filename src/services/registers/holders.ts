// Links register numbers to their documents, for users who may read those documents.

import type {Ability, Deps, Reader} from '#core'
import {recordKinds} from '#core'
import {findReadableEventSubjects, selectReadableIds} from '#services/history'
import type {RegisterNumberTable} from './tables.ts'

type NumberHolder = Pick<RegisterNumberTable, 'id' | 'subject' | 'subjectId'>

/**
 * Returns the URL path of the document behind each register entry, keyed by the entry's id. Documents that the user may
 * not read are omitted.
 */
export async function loadNumberedDocumentPaths(
  {db, modules}: {db: Reader; modules: Deps['modules']},
  ability: Ability,
  numbers: readonly NumberHolder[],
): Promise<Map<string, string>> {
  const kinds = recordKinds({modules})
  const bySubject = Map.groupBy(
    numbers.filter(({subject}) => subject !== null),
    ({subject}) => subject ?? '',
  )
  const lookups = [...bySubject].flatMap(([subject, rows]) => {
    const readable = selectReadableIds(db, ability, kinds.get(subject))
    return readable ? [{subject, ids: rows.map(({subjectId}) => subjectId ?? ''), readable}] : []
  })
  const seen = new Set(
    (await findReadableEventSubjects(db, lookups)).map(({subject, subjectId}) => `${subject} ${subjectId}`),
  )
  return new Map(
    numbers
      .filter(({subject, subjectId}) => seen.has(`${subject} ${subjectId}`))
      .map(({id, subject, subjectId}) => [id, kinds.get(subject ?? '')?.href?.(subjectId ?? '') ?? '']),
  )
}
