import { createHash, generateKeyPairSync, type KeyObject, randomBytes, sign, X509Certificate } from 'node:crypto'
import { AsnConvert, OctetString } from '@peculiar/asn1-schema'
import * as x509 from '@peculiar/asn1-x509'
import { HOST } from '../host.ts'

const DAY_MS = 86_400_000
/** macOS refuses a server's certificate that is valid for more than 825 days. */
const VALID_MS = 800 * DAY_MS
const ECDSA_WITH_SHA256 = '1.2.840.10045.4.3.2'
const COMMON_NAME = '2.5.4.3'

/** A certificate and its key, as PEM. */
export interface Certified {
  readonly cert: string
  readonly key: string
}

interface Party {
  readonly name: x509.Name
  readonly publicKey: x509.SubjectPublicKeyInfo
  readonly privateKey: KeyObject
  readonly keyId: Buffer
}

/** Makes an authority, and with it a certificate for the nodes and one for clients. The authority's key is dropped, so it never signs anything else. */
export function makeCertificates(nowMs: number): {
  readonly ca: string
  readonly node: Certified
  readonly client: Certified
} {
  const authority = newParty(`Slotscope sandbox authority ${randomBytes(4).toString('hex')}`)
  const certified = (name: string, purposes: string[], ...more: x509.Extension[]): Certified => {
    const party = newParty(name)
    const extensions = [
      ...rights(false),
      extension(x509.id_ce_extKeyUsage, new x509.ExtendedKeyUsage(purposes)),
      ...more,
    ]
    return {
      cert: certify(party, authority, extensions, nowMs),
      key: String(party.privateKey.export({ type: 'pkcs8', format: 'pem' })),
    }
  }
  const names = new x509.SubjectAlternativeName([
    new x509.GeneralName({ iPAddress: HOST }),
    new x509.GeneralName({ dNSName: 'localhost' }),
  ])
  return {
    ca: certify(authority, authority, rights(true), nowMs),
    // Nodes are each other's clients, too.
    node: certified(
      'localhost',
      [x509.id_kp_serverAuth, x509.id_kp_clientAuth],
      extension(x509.id_ce_subjectAltName, names),
    ),
    client: certified('client', [x509.id_kp_clientAuth]),
  }
}

function newParty(name: string): Party {
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'prime256v1' })
  const encoded = publicKey.export({ type: 'spki', format: 'der' })
  const commonName = new x509.AttributeTypeAndValue({
    type: COMMON_NAME,
    value: new x509.AttributeValue({ utf8String: name }),
  })
  return {
    name: new x509.Name([new x509.RelativeDistinguishedName([commonName])]),
    publicKey: AsnConvert.parse(encoded, x509.SubjectPublicKeyInfo),
    privateKey,
    keyId: createHash('sha256').update(encoded).digest().subarray(0, 20),
  }
}

function rights(isAuthority: boolean): x509.Extension[] {
  return [
    extension(x509.id_ce_basicConstraints, new x509.BasicConstraints({ cA: isAuthority }), true),
    extension(
      x509.id_ce_keyUsage,
      new x509.KeyUsage(isAuthority ? x509.KeyUsageFlags.keyCertSign : x509.KeyUsageFlags.digitalSignature),
      true,
    ),
  ]
}

function extension(extnID: string, value: object, critical = false): x509.Extension {
  return new x509.Extension({ extnID, critical, extnValue: new OctetString(AsnConvert.serialize(value)) })
}

function certify(subject: Party, issuer: Party, extensions: readonly x509.Extension[], nowMs: number): string {
  const algorithm = new x509.AlgorithmIdentifier({ algorithm: ECDSA_WITH_SHA256 })
  const tbsCertificate = new x509.TBSCertificate({
    version: x509.Version.v3,
    // The first byte keeps the number positive.
    serialNumber: Uint8Array.of(1, ...randomBytes(15)).buffer,
    signature: algorithm,
    issuer: issuer.name,
    validity: new x509.Validity({ notBefore: new Date(nowMs - DAY_MS), notAfter: new Date(nowMs + VALID_MS) }),
    subject: subject.name,
    subjectPublicKeyInfo: subject.publicKey,
    extensions: new x509.Extensions([
      ...extensions,
      // Strict clients insist on both, as Python does since 3.13.
      extension(x509.id_ce_subjectKeyIdentifier, new x509.SubjectKeyIdentifier(subject.keyId)),
      extension(
        x509.id_ce_authorityKeyIdentifier,
        new x509.AuthorityKeyIdentifier({ keyIdentifier: new x509.KeyIdentifier(issuer.keyId) }),
      ),
    ]),
  })
  const signatureValue = Uint8Array.from(
    sign('sha256', Buffer.from(AsnConvert.serialize(tbsCertificate)), issuer.privateKey),
  ).buffer
  return new X509Certificate(
    Buffer.from(
      AsnConvert.serialize(new x509.Certificate({ tbsCertificate, signatureAlgorithm: algorithm, signatureValue })),
    ),
  ).toString()
}
