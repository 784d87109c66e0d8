import type {ApiCalls} from '../generated-client.ts'

export const callPerformance: ApiCalls = async () => {}
