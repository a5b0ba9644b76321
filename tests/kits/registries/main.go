// Prints the digest of an image, pulled as a registries.yaml says, by the library with which k3s reads that file.
// Usage: pull-image REGISTRIES_YAML IMAGE
package main

import (
	"fmt"
	"log"
	"os"

	"github.com/google/go-containerregistry/pkg/name"
	"github.com/rancher/wharfie/pkg/registries"
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func main() {
	configured := must(registries.GetPrivateRegistries(os.Args[1]))
	image := must(configured.Image(must(name.ParseReference(os.Args[2]))))
	must(image.RawConfigFile())
	fmt.Println(must(image.Digest()))
}
