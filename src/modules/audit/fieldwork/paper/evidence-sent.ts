// Evidence that an agency sent: how it is chosen, and how its origin is told.
import {translator} from '#core'
import type {Lang} from '#thai'
import type {SentFile} from './evidence.store.ts'

/** How many files the form offers, and takes at once. */
export const mostSent = 300

/** With what, by whom and when a file was sent. */
export function originOf(file: SentFile, engagementId: string, lang: Lang): string {
  const t = translator(lang)
  const {origin, about, storedByName, storedAt, engagementTitle} = file
  const text = t(`answer.evidence.origin.${origin}`, {about, name: storedByName, at: storedAt})
  if (file.engagementId === engagementId || engagementTitle === null) return text
  return `${text} ${t('answer.evidence.otherEngagement', {title: engagementTitle})}`
}
