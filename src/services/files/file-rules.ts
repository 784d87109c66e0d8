import type {Module, Reader} from '#core'

/** What a kind of record says about its files. */
export type FileRules = {
  /** Downloads of its files are recorded in the trail. */
  confidential?: true
  /** Whether this record's files must be encrypted. The job `files.seal` encrypts those that were stored plain. */
  isSecret?(deps: {db: Reader; modules: Module[]}, id: string): Promise<boolean>
}

declare module '#core' {
  interface RecordKind extends FileRules {}
}
