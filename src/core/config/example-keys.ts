// The encryption keys of the example province. They are public, because the prepared example is shipped with Mukda.
import {hash} from 'node:crypto'
import type {Keys} from '#lib'

const keyOf = (name: keyof Keys) => hash('sha256', `mukda example ${name}`, 'buffer')

export const exampleKeys: Keys = {field: keyOf('field'), index: keyOf('index'), file: keyOf('file')}

export const hasExampleKey = (keys: Keys): boolean =>
  Object.values(keys).some((key) => Object.values(exampleKeys).some((known) => known.equals(key)))

/** Thrown if the example's keys are about to be used for anything but the example. */
export class ExampleKeysError extends Error {
  constructor(secretFile: string) {
    super(
      `${secretFile} holds the keys of the example province, which are public and cannot protect real data. ` +
        'Point DATA_DIR and SECRET_FILE to your own files. In an empty DATA_DIR, Mukda makes new keys',
    )
  }
}
