import type {BulkAction} from '#services/lists'
import {draftOrderForOfficials} from './order/draft/draft.bulk.ts'

export const bulkActions: BulkAction[] = [draftOrderForOfficials]
