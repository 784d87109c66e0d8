import type {ApiCalls} from '../generated-client.ts'

export const callAudit: ApiCalls = async () => {}
