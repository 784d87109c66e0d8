import {once} from './once.ts'

/**
 * A function whose module is loaded when it is first called, so that it delays no start and takes no memory until then.
 */
export function lazy<Given extends unknown[], Answer>(read: () => Promise<(...args: Given) => Promise<Answer>>) {
  const loaded = once(read)
  return async (...args: Given): Promise<Answer> => (await loaded())(...args)
}
