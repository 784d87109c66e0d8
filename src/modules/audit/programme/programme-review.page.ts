import type {Translate} from '#core'
import type {EngagementFile} from '../engagement/read-engagement.ts'
import {contentOf} from './programme.ts'
import {programmeSignOffs} from './programme-review.ts'

/** The latest first, each marked as valid or not for the present text. */
export function signaturesOf(file: EngagementFile, t: Translate) {
  const content = contentOf(file)
  return programmeSignOffs(file)
    .map((each) => ({
      role: t(`programme.signature.${each.role}`),
      name: each.name,
      way: each.role === 'preparer' ? null : t(`reviewWay.way.${each.way}`),
      signedOn: each.signedOn,
      edition: each.signedVersion,
      note: each.note,
      checks: ((JSON.parse(each.checklist ?? '[]') ?? []) as string[]).map((item) => t(`programme.check.${item}`)),
      holds: each.content === content,
    }))
    .reverse()
}
