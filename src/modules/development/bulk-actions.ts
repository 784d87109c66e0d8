import type {BulkAction} from '#services/lists'
import {recordCourseOfOfficials} from './course/course.bulk.ts'
import {nominateOfficialsForDecoration} from './decoration/decoration.bulk.ts'

export const bulkActions: BulkAction[] = [recordCourseOfOfficials, nominateOfficialsForDecoration]
