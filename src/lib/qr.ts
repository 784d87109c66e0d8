import encodeQR from 'qr'

/**
 * Encodes text as a QR code image in a data URL, with a quiet zone of two squares. The default `scale` of six pixels
 * per square prints sharply; use less on a page with hundreds of codes.
 */
export const buildQrCodeDataUrl = (text: string, scale = 6): string =>
  `data:image/gif;base64,${Buffer.from(encodeQR(text, 'gif', {border: 2, scale})).toString('base64')}`
