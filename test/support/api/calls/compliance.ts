import type {ApiCalls} from '../generated-client.ts'

export const callCompliance: ApiCalls = async () => {}
