import {fullName} from '#thai'
import {appraisalSegmentPath} from './appraisal.ts'
import type {AppraisalSegmentRow} from './tasks.store.ts'

/** Builds the hyperlink to the next official whom the user has to appraise. Returns null if there is none. */
export const buildNextAppraiseeLink = (next: AppraisalSegmentRow | undefined) =>
  next ? {name: fullName(next), href: appraisalSegmentPath(next)} : null
