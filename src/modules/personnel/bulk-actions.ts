import type {BulkAction} from '#services/lists'
import {markOrdersEntered} from './liaison/keying.bulk.ts'
import {correctFieldOfOfficials} from './official/official-correction.bulk.ts'
import {draftOrderForOfficials} from './order/draft/draft.bulk.ts'

export const bulkActions: BulkAction[] = [markOrdersEntered, draftOrderForOfficials, correctFieldOfOfficials]
