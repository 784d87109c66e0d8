// Files sent by an agency and used as evidence: the limit on selecting them, and the description of their origin.
import {translator} from '#core'
import type {Lang} from '#thai'
import type {AgencySentFile} from './evidence.store.ts'

/** The maximum number of agency files that the evidence form offers, and accepts in one submission. */
export const maxAgencyEvidenceFiles = 300

/**
 * Describes the origin of an agency's file: who sent it, when, and with which response, delivery or progress report.
 */
export function formatEvidenceOrigin(file: AgencySentFile, engagementId: string, lang: Lang): string {
  const t = translator(lang)
  const {origin, about, storedByName, storedAt, engagementTitle} = file
  const text = t(`answer.evidence.origin.${origin}`, {about, name: storedByName, at: storedAt})
  if (file.engagementId === engagementId || engagementTitle === null) return text
  return `${text} ${t('answer.evidence.otherEngagement', {title: engagementTitle})}`
}
