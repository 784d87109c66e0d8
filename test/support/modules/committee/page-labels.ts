import type {Deps} from '#core'
import {newId} from '#lib'

export const lastPathSegment = (path: string) => path.split('/').at(-1) ?? ''

/** Replaces the page numbers of a meeting pack. `sections` maps each section's id to its page labels. */
export async function setPackPageLabels({db}: Deps, meeting: string, sections: Record<string, string>) {
  const meetingId = lastPathSegment(meeting)
  await db.deleteFrom('packSection').where('meetingId', '=', meetingId).execute()
  for (const [sectionId, labels] of Object.entries(sections))
    await db
      .insertInto('packSection')
      .values({id: newId(), meetingId, sectionId, labels, fingerprint: '0'.repeat(64), edition: 1})
      .execute()
}
